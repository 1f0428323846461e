using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Store;
using static Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals.JournalSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class UnendedRunsTests : IDisposable
{
    private readonly TestFolder _store = new();

    public void Dispose() => _store.Dispose();

    [TestCase(Verdict.Valid)]
    [TestCase(Verdict.Invalid)]
    public void A_run_with_a_verdict_when_the_suite_was_killed_is_recorded_once(Verdict verdict)
    {
        var begun = BeginRun("stale-leader", verdict);
        var killed = Begin().With(begun);

        var end = UnendedRuns.ReadEnd(UnendedRuns.Find([killed]).Single())!;

        Assert.That((end.Entry.Id, end.Entry.Folder), Is.EqualTo((begun.Run.Id, begun.Folder)));
        Assert.That(end.Verdict?.Verdict, Is.EqualTo(verdict));
        Assert.That(end.Entry.Seconds, Is.Positive);
        Assert.That(UnendedRuns.Find([killed, Begin().With(end)]), Is.Empty);
    }

    [Test]
    public void Runs_that_were_under_way_together_are_all_found()
    {
        var (one, other) = (BeginRun("stale-leader", Verdict.Valid), BeginRun("torn-log", Verdict.Valid));

        Assert.That(UnendedRuns.Find([Begin().With(one, other)]), Is.EqualTo([one, other]));
    }

    [TestCase(null)]
    [TestCase(Verdict.Unknown)]
    public void A_run_without_a_result_is_not_recorded(Verdict? verdict) =>
        Assert.That(UnendedRuns.ReadEnd(BeginRun("stale-leader", verdict)), Is.Null);

    private JournalRecord.RunBegan BeginRun(string name, Verdict? verdict)
    {
        var folder = new RunStore(_store.Path).Create(name, DateTimeOffset.UtcNow);
        if (verdict is { } found)
            AtomicFile.Write(folder.Verdict, file => VerdictFile.Write(CampaignSample.Judgement(found), file));
        return new(CampaignSample.Run(name), folder.Root);
    }
}
