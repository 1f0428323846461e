using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Parallelizable(ParallelScope.All)]
internal class CatchUpTests
{
    private readonly MemoryCluster _cluster = new();
    private readonly FastTime _time = new(20);
    private readonly MemoryControl _control;
    private readonly EventList _events;

    public CatchUpTests()
    {
        _control = new MemoryControl(_cluster);
        _events = new EventList(_time);
    }

    private IEnumerable<RunEvent> Notes => _events.All.Where(happened => happened.Kind == RunEventKind.Note);

    [SetUp]
    public Task StartAsync() => _cluster.StartAsync(default);

    [Test]
    public async Task A_follower_that_lags_is_waited_for()
    {
        var asked = 0;
        _control.Position = node => node.Id == "n2" && ++asked < 5 ? new LogPosition(90, 40) : new LogPosition(100, 100);

        await Wait();

        Assert.That(asked, Is.EqualTo(5));
        Assert.That(Notes, Is.Empty);
    }

    [Test]
    [Category("Slow")]
    public async Task A_follower_that_never_catches_up_is_recorded_and_the_wait_ends()
    {
        _control.Position = node => node.Id == "n3" ? new LogPosition(90, 40) : new LogPosition(100, 100);

        Assert.That(await Wait(), Is.EqualTo(new[] { "n3" }));

        Assert.That(Notes.Single(), Has.Property(nameof(RunEvent.Name)).EqualTo(RunNote.NotCaughtUp).And.Property(nameof(RunEvent.Detail)).Match(@"\b40\b.*\b100$"));
    }

    [TestCase(false, ExpectedResult = "")]
    [TestCase(true, ExpectedResult = "n3")]
    [Category("Slow")]
    public async Task<string> An_idle_replica_is_waited_for_only_while_it_has_no_leader(bool follows)
    {
        var comesUp = _time.GetTimestamp() + (55 * _time.TimestampFrequency);
        _control.Position = node => node.Id == "n3" && _time.GetTimestamp() < comesUp ? new LogPosition(90, 40) { Follows = follows } : new LogPosition(100, 100);

        return string.Join(' ', await Wait());
    }

    [Test]
    public async Task A_slowly_progressing_replica_is_waited_for()
    {
        const ulong Last = 2_000;
        var start = _time.GetTimestamp();
        _control.Position = node => node.Id == "n3"
            ? new LogPosition(Last, Math.Min(Last, (ulong)_time.GetElapsedTime(start).TotalMilliseconds / 10)) { Follows = true }
            : new LogPosition(Last, Last);

        Assert.That(await Wait(), Is.Empty);
    }

    [Test]
    public async Task A_node_outside_the_group_is_recorded_and_not_waited_for()
    {
        // It would have caught up if it were polled.
        var asked = 0;
        _control.Position = node => node.Id == "n3" && ++asked < 5 ? new LogPosition(0, 0) : new LogPosition(100, 100);

        Assert.That(await Wait(node => node.Id == "n3"), Is.EqualTo(new[] { "n3" }));

        Assert.That(Notes.Single().Name, Is.EqualTo(RunNote.NotCaughtUp));
    }

    [Test]
    public async Task A_node_that_does_not_run_is_not_waited_for()
    {
        await _cluster.Nodes[1].KillAsync(default);
        _control.Position = node => node.Id == "n2" ? throw new GrpcException(GrpcStatus.Unavailable, "gone") : new LogPosition(100, 100);

        await Wait();

        Assert.That(Notes, Is.Empty);
    }

    private Task<ImmutableArray<string>> Wait(Func<INode, bool>? isOutside = null) => new CatchUp(_cluster, _control, _events.Timeline, _time).WaitAsync(isOutside ?? (_ => false), default);

    [Test]
    [Category("Slow")]
    public async Task Only_a_stalled_replica_is_a_violation()
    {
        var slow = 0UL;
        _control.Position = node => new LogPosition(10_000, node.Id switch { "n1" => 10_000, "n2" => ++slow, _ => 40 }) { Follows = true };

        await Wait();

        var result = new ProgressChecker().Check(new RunRecord { History = new History([]), Timeline = [.. _events.All] }, default);
        Assert.That(result.Findings.Select(finding => (finding.Kind, finding.Node)), Is.EqualTo(new[] { ("replica-stalled", "n3") }));
    }

    [TestCase(20, true, ExpectedResult = "")]
    [TestCase(20, false, ExpectedResult = "replica-stalled " + RunNote.NotCaughtUp)]
    [TestCase(90, true, ExpectedResult = RunNote.NotCaughtUp)]
    public async Task<string> A_stall_of_the_suite_does_not_count_against_a_replica(int seconds, bool catchesUp)
    {
        var asked = 0;
        _control.Position = node =>
        {
            if (node.Id != "n3" || (++asked > 5 && catchesUp))
                return new LogPosition(100, 100);
            if (asked == 3)
                _time.Skip(TimeSpan.FromSeconds(seconds));
            return new LogPosition(100, 40) { Follows = true };
        };

        await Wait();

        var result = new ProgressChecker().Check(new RunRecord { History = new History([]), Timeline = [.. _events.All] }, default);
        return string.Join(' ', result.Findings.Select(finding => finding.Kind).Concat(Notes.Select(note => note.Name)));
    }

    [Test]
    public async Task A_replica_that_lists_other_members_than_the_rest_is_a_violation()
    {
        _control.Position = _ => new LogPosition(100, 100);
        await Wait();
        var agreeing = _events.All.ToImmutableArray();
        var odd = agreeing.Select(happened => happened is { Nodes: ["n1"], Data: ReplicaObserved replica }
            ? happened with { Data = replica with { Members = "n1, n2, n3 (learner)" } }
            : happened);

        Assert.That(Judge(agreeing), Is.Empty);
        Assert.That(Judge([.. odd]), Has.Length.EqualTo(1).And.All.StartsWith("n1 lists the members n1, n2, n3 (learner), but n"));

        static string[] Judge(ImmutableArray<RunEvent> timeline) =>
            [.. new ProgressChecker().Check(new RunRecord { History = new History([]), Timeline = timeline }, default).Findings.Select(finding => finding.Message)];
    }
}
