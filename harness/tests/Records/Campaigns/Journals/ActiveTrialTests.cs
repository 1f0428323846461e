using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ActiveTrialTests : IDisposable
{
    private const string Panic = "panic: the key ring has no active key";

    private static readonly NodeExit Crash = new(2, Requested: false, Panic) { Output = [Panic] };
    private static readonly NodeExit Refusal = new(1, Requested: false, "the key is wrong");

    private readonly CommandJournal _journal = new([]);

    private IEnumerable<SightingKind> Open => OpenSightings.Find([_journal.Stored]).All.Select(one => one.Kind);

    public void Dispose() => _journal.Dispose();

    [TestCase(true, true, ExpectedResult = 0)]
    [TestCase(true, false, ExpectedResult = 1)]
    [TestCase(false, true, ExpectedResult = 1)]
    public async Task<int> A_crash_is_open_until_a_finished_trial_has_judged_it(bool judges, bool finishes)
    {
        await RunAsync(() => ActiveTrial.BeginTest("life"), Crash, judges, finishes);

        return Open.Count(kind => kind == SightingKind.Crash);
    }

    [TestCase(true, ExpectedResult = 1)]
    [TestCase(false, ExpectedResult = 0)]
    public async Task<int> A_requested_stop_is_a_sighting_only_if_the_node_crashes(bool crashes)
    {
        var exit = crashes ? Crash with { Requested = true } : new(137, Requested: true, LastLine: null);

        await RunAsync(() => ActiveTrial.BeginTest("life"), exit);

        Assert.That(_journal.Stored.All<JournalRecord.NodeEnded>().Single().IsRequested, Is.True);
        return Open.Count();
    }

    [Test]
    public async Task A_quiet_trial_cannot_judge_an_exit()
    {
        await RunAsync(() => ActiveTrial.BeginQuiet("probe"), Refusal, judges: true);

        Assert.That(Open, Is.EqualTo([SightingKind.Exit]));
    }

    [TestCase("run/1", true, ExpectedResult = 0)]
    [TestCase("run/1", false, ExpectedResult = 1)]
    [TestCase(null, false, ExpectedResult = 0)]
    public async Task<int> A_cut_run_has_not_judged_its_exits_but_a_cut_script_has(string? folder, bool finishes)
    {
        await RunAsync(() => ActiveTrial.BeginTest("test", folder), Refusal, finishes: finishes);

        return Open.Count();
    }

    [TestCase("U-1", ExpectedResult = 0)]
    [TestCase(null, ExpectedResult = 1)]
    public async Task<int> A_listed_crash_is_accounted_for(string? issue)
    {
        _journal.FindListed = (_, _) => Task.FromResult(issue);
        await RunAsync(() => ActiveTrial.BeginQuiet("probe"), Crash);

        await _journal.NameListedAsync(CancellationToken.None);

        return Open.Count();
    }

    private async Task RunAsync(Func<ActiveTrial> begin, NodeExit exit, bool judges = false, bool finishes = true)
    {
        using var command = ActiveTrial.BeginCommand(_journal);
        using var trial = begin();
        await using var cluster = new MemoryCluster(nodes: 1);
        trial.Watch(cluster, isBase: false);
        await cluster.Nodes[0].StartAsync(TimeSpan.Zero, CancellationToken.None);
        cluster.MemoryNodes[0].Exit(exit);
        if (judges)
            trial.Judge(cluster.Nodes);
        if (finishes)
            trial.Finish();
    }
}
