using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Tests.Records.Outcomes;

internal sealed class OutcomePolicyTests
{
    [TestCase("", "", false, OutcomeReason.NoViolation, 0)]
    [TestCase("", "not-read", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("", "fault-avoided kill", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("new node-died", "not-read", true, OutcomeReason.NewCause, 1)]
    [TestCase("proven node-died", "", false, OutcomeReason.KnownNotAccepted, 1)]
    [TestCase("proven node-died", "", true, OutcomeReason.OnlyKnownIssues, 0)]
    [TestCase("symptom node-died", "", true, OutcomeReason.OnlyKnownIssues, 0)]
    [TestCase("proven node-died", "not-read", true, OutcomeReason.PreventedByKnownIssue, 2)]
    [TestCase("proven node-died", "control-dark n1", true, OutcomeReason.PreventedByKnownIssue, 2)]
    [TestCase("proven write-lost", "quarantined durable", true, OutcomeReason.PreventedByKnownIssue, 2)]
    [TestCase("symptom node-died", "not-read", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("proven s3-incompatible", "not-read", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("proven node-died", "control-dark n2", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("proven node-died", "bytes-unexplained n1", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("proven node-died", "suite-stalled", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("proven node-died", "silent-start", true, OutcomeReason.HungStart, 2)]
    [TestCase("proven keeps-failing", "not-read", true, OutcomeReason.PreventedByKnownIssue, 2)]
    [TestCase("proven keeps-failing", "step-not-done bootstrap", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("proven unavailable", "registry-late n1", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("proven unavailable", "control-dark n1", true, OutcomeReason.Inconclusive, 2)]
    [TestCase("proven writes-keep-failing", "step-not-done bootstrap", true, OutcomeReason.PreventedByKnownIssue, 2)]
    public void Causes_and_inconclusive_findings_determine_the_outcome_and_exit_code(string cause, string doubt, bool accepts, OutcomeReason reason, int code)
    {
        var outcome = new OutcomePolicy { AcceptsKnown = accepts }.Decide(VerdictSample.Of(cause, doubt));

        Assert.That((outcome.Reason, outcome.ExitCode), Is.EqualTo((reason, code)));
    }

    [TestCase("proven node-died", "", ComparisonResult.Worse, OutcomeReason.WorseThanBase)]
    [TestCase("new node-died", "", ComparisonResult.Undecided, OutcomeReason.ComparisonUndecided)]
    [TestCase("new node-died", "starved", ComparisonResult.NoWorse, OutcomeReason.SameAsBase)]
    [TestCase("new node-died", "starved", ComparisonResult.NoWorseButUntested, OutcomeReason.Inconclusive)]
    [TestCase("new node-died", "not-read", ComparisonResult.NoWorseButUntested, OutcomeReason.PreventedByKnownIssue)]
    [TestCase("new node-died", "silent-start", ComparisonResult.NoWorse, OutcomeReason.HungStart)]
    [TestCase("new node-died", "mostly-excused the stop of n1", ComparisonResult.NoWorse, OutcomeReason.Inconclusive)]
    public void A_compared_run_gets_the_expected_outcome_reason(
        string cause, string doubt, ComparisonResult comparison, OutcomeReason reason) => Assert.That(
        new OutcomePolicy { AcceptsKnown = true }.Decide(VerdictSample.Of(cause, doubt), comparison).Reason,
        Is.EqualTo(reason));

    [TestCase("node-died", "step-not-done", 20, ExpectedResult = false)]
    [TestCase("node-died", "step-not-done", 58, ExpectedResult = true)]
    [TestCase("node-refused", "registry-late n2", 20, ExpectedResult = false)]
    [TestCase("node-refused", "registry-late n1", 20, ExpectedResult = true)]
    [TestCase("replica-stalled", "step-not-done", 20, ExpectedResult = true)]
    public bool A_bug_does_not_explain_what_certainly_ended_before_it(string mechanism, string doubt, int ended)
    {
        const long Second = 1_000_000_000;
        var run = VerdictSample.Of($"proven {mechanism}", doubt);
        var check = run.Results[^1];

        return new PreventedChecks([run.Causes[0] with { Time = 60 * Second }])
            .Contains(check with { Findings = [check.Findings[0] with { Time = ended * Second }] });
    }

    [Test]
    public void Causes_are_ranked_blamed_then_new_then_known()
    {
        CauseIdentity[] causes = [new("a", "a") { IsKnown = true }, new("b", "b"), new("c", "c") { IsKnown = true }];

        Assert.That(CauseIdentity.Rank(causes, cause => cause, ["c"]), Is.EqualTo([causes[2], causes[1], causes[0]]));
    }

    [TestCase("cleartext: store", false, ExpectedResult = true)]
    [TestCase("cleartext: store", true, ExpectedResult = false)]
    [TestCase("cleartext: raft-log", false, ExpectedResult = false)]
    [TestCase(null, false, ExpectedResult = true)]
    public bool A_new_cause_is_reproduced_only_by_a_new_one_with_its_signature(string? signature, bool isKnown) =>
        new CauseIdentity("cleartext", "cleartext: store")
            .IsReproducedBy(new CauseIdentity("cleartext", signature) { IsKnown = isKnown });
}
