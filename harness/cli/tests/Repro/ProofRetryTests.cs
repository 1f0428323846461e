using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class ProofRetryTests
{
    private const string TimedOut = "unavailable: no answer: timeout";

    [TestCase(TimedOut, TimedOut, ExpectedResult = true)]
    [TestCase(TimedOut, "write-lost", ExpectedResult = false)]
    [TestCase("nonce-reused", "nonce-reused", ExpectedResult = false)]
    [TestCase("unavailable: unknown key_id", TimedOut, ExpectedResult = false)]
    public bool An_invalid_run_is_repeated_only_for_timeouts(string signature, string part) =>
        ProofRetry.IsDue(new(OutcomeReason.NewCause)
        {
            NewCauses = [new("", "", new Finding("", ""), 1) { Signature = signature, Parts = [new(part, "", 1)] }],
        });

    [TestCase(OutcomeReason.PreventedByKnownIssue, false, ExpectedResult = true)]
    [TestCase(OutcomeReason.Inconclusive, false, ExpectedResult = true)]
    [TestCase(OutcomeReason.Inconclusive, true, ExpectedResult = false)]
    [TestCase(OutcomeReason.OnlyKnownIssues, false, ExpectedResult = false)]
    public bool A_doubt_is_retried_unless_it_lasts(OutcomeReason reason, bool lasts) =>
        ProofRetry.IsDue(new(reason) { LastingDoubt = lasts ? new Finding("", "") : null });
}
