using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Decides which runs of a proof get a second attempt.</summary>
internal static class ProofRetry
{
    /// <summary>
    /// Checks whether load or an open bug can explain all that failed: the doubts that a campaign retries, and requests
    /// that timed out. Wrong data, an error or an exit counts at once.
    /// </summary>
    public static bool IsDue(RunOutcome outcome) => outcome switch
    {
        { LastingDoubt: not null } or { Reason: OutcomeReason.NotTested } => false,
        { Verdict: Verdict.Invalid, NewCauses: [_, ..] causes } => causes.All(IsTimeout),
        _ => outcome.Verdict == Verdict.Unknown,
    };

    private static bool IsTimeout(Cause cause) => cause.Parts.Select(part => part.Signature).Append(cause.Signature)
        .All(signature => signature == $"{MechanismCatalogue.Unavailable}: no answer: timeout");
}
