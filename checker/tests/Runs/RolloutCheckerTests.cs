using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class RolloutCheckerTests
{
    [Test]
    public void A_rollout_of_which_every_step_was_done_is_valid()
    {
        var result = Check(End("one", "not done after 3 attempts"), End("one", "done: through n1"), End("two", "done: through n2"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
            Assert.That(result.Looked["done"], Is.EqualTo(2));
        });
    }

    [Test]
    public void A_step_that_was_not_done_makes_the_run_unknown_and_says_why()
    {
        var result = Check(End("one", "done: through n1"), End("two", "not done after 9 attempts"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
            Assert.That(result.Findings.Single().Message, Does.Contain("step two").And.Contain("9 attempts"));
        });
    }

    [Test]
    public void Only_a_step_that_was_given_up_has_a_time() => Assert.That(
        Check(End("one", "not done after 9 attempts") with { Time = 7 }).Findings.Select(finding => finding.Time),
        Is.EqualTo(new long?[] { 7, null }));

    [Test]
    public void A_step_that_was_not_reached_makes_the_run_unknown() =>
        Assert.That(Check(End("one", "done: through n1")).Findings.Single().Message, Does.Contain("step two").And.Contain("not reached"));

    [Test]
    public void In_an_older_run_an_unavailable_step_is_neither_required_nor_counted_as_done()
    {
        var attempt = new RunEvent(0, RunEventKind.RolloutAttempt, "two", [], "done");

        Assert.That(VerifiedText.Told(Check(End("one", "unavailable"), attempt, End("two", "no leader"), End("two", "no time"))).ToString(), Is.EqualTo("""
            rollout Unknown
            attempts 1, done 0, steps 2
            step-not-done at no node of no key by : The step two did not complete: no time.

            """));
    }

    [Test]
    public void A_step_that_the_node_lacks_makes_the_run_unknown_and_can_be_waived()
    {
        var began = RunEvent.Of(0, PlanBegan.Kind, "began", [], new PlanBegan(IsScenario: true, [], []));

        var result = Check(began, End("one", "done: through n1"), End("two", "unavailable"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
            Assert.That(
                result.Findings.Select(finding => (finding.Kind, finding.Subject)),
                Is.EqualTo(new[] { ("step-unsupported", "two") }));
            Assert.That(
                result.NotTested.Select(each => (each.Reason, each.Name)),
                Is.EqualTo(new[] { (UntestedReason.Unsupported, "two") }));
        });
    }

    [TestCase("done: so", true, false, Verdict.Invalid)]
    [TestCase("done: so", false, true, Verdict.Invalid)]
    [TestCase("done: so", false, false, Verdict.Valid)]
    [TestCase("not done after 2 attempts", false, true, Verdict.Valid)]
    public void Keys_under_the_old_kek_are_a_violation_once_the_node_has_applied_an_acknowledged_rewrap(
        string rewrap, bool hasRewrappedSome, bool hadCaughtUp, Verdict expected)
    {
        var keys = new KeysNotRewrapped([1, 2], hasRewrappedSome ? [3, 4] : [], hadCaughtUp);

        var result = Check(
            End("one", "done: so"),
            End("two", "done: so"),
            RunEvent.Of(0, RunEventKind.FaultEnd, "new-kek", ["n2"], new FaultEnded("f1", null)),
            End("rewrap-keys", rewrap),
            RunEvent.Of(1, EffectObserved.Kind, "new-kek", ["n2"], keys));

        Assert.That(result.Verdict, Is.EqualTo(expected));
    }

    [Test]
    public void A_rewrap_may_keep_the_kek_if_a_node_never_got_the_next_one()
    {
        var keys = RunEvent.Of(1, EffectObserved.Kind, "new-kek", ["n2"], new KeysNotRewrapped([1, 2], [], true));

        var result = Check(End("one", "done: so"), End("two", "done: so"), End("rewrap-keys", "done: so"), keys);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase("retire-storage-key", Verdict.Unknown)]
    [TestCase("rotate-storage", Verdict.Invalid)]
    public void Only_a_retirement_may_be_refused_by_a_healthy_cluster(string step, Verdict expected)
    {
        var refused = new RolloutEnded(RolloutResult.NotDone) { Refusal = "still retained" };
        var run = TestRun.Of([], []) with { Timeline = [RunEvent.Of(1, RunEventKind.RolloutEnd, step, [], refused)] };

        var result = new RolloutChecker([step]).Check(run, CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(expected));
        Assert.That(result.Findings[0].Message, Does.Contain("still retained"));
    }

    [TestCase("dek_id 3 is in use", ExpectedResult = Verdict.Unknown)]
    [TestCase("dek_id 31 is in use", ExpectedResult = Verdict.Invalid)]
    [TestCase("rotations are disabled", ExpectedResult = Verdict.Invalid)]
    public Verdict A_node_may_refuse_the_key_id_that_a_workaround_has_taken(string reason)
    {
        var used = new WorkaroundUsed("register-before-rotation", "U-06") { Keys = [3] };
        var refused = new RolloutEnded(RolloutResult.NotDone) { Refusal = reason };

        return Check(
            RunEvent.Of(1, WorkaroundUsed.Kind, used.Workaround, [], used),
            RunEvent.Of(2, RunEventKind.RolloutEnd, "rotate-storage", [], refused)).Verdict;
    }

    private static CheckResult Check(params RunEvent[] timeline) =>
        new RolloutChecker(["one", "two"]).Check(
            new RunRecord { History = new History([]), Nodes = ["n2"], Timeline = [.. timeline] },
            CancellationToken.None);

    private static RunEvent End(string action, string detail) => new(0, RunEventKind.RolloutEnd, action, [], detail);
}
