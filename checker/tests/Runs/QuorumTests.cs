using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class QuorumTests
{
    [TestCase(new ulong[] { 9, 12 }, Verdict.Invalid)]
    [TestCase(new ulong[] { 10, 12 }, Verdict.Valid)]
    [TestCase(new ulong[] { 9, 9, 12, 12 }, Verdict.Invalid)]
    [TestCase(new ulong[] { 9, 10, 12, 12 }, Verdict.Valid)]
    public void A_committed_entry_is_in_the_logs_of_a_majority(ulong[] logged, Verdict expected)
    {
        var seen = RunEvent.Of(1, EffectObserved.Kind, "learner-alone", ["n1"], new QuorumObserved(10, [.. logged]));
        var run = new RunRecord { History = new History([]), Timeline = [seen] };

        Assert.That(new ProgressChecker().Check(run, CancellationToken.None).Verdict, Is.EqualTo(expected));
    }

    [Test]
    public void A_leader_that_outlasts_its_removal_is_a_violation()
    {
        var seen = RunEvent.Of(1, RunEventKind.Note, "step-down", ["n1"], new RemovedMemberLeads(10));
        var run = new RunRecord { History = new History([]), Timeline = [seen] };

        var found = new ProgressChecker().Check(run, CancellationToken.None).Violations.Single();

        Assert.That((found.Kind, found.Node), Is.EqualTo(("removed-member-leads", "n1")));
    }
}
