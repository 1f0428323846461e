using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>The outcome of a stored run, with its recorded <c>--accept-known</c> and its comparison.</summary>
public static class StoredOutcome
{
    /// <summary>Null if the run has no verdict.</summary>
    /// <exception cref="StoreException">Its comparison is damaged.</exception>
    public static RunOutcome? Read(RunFolder run)
    {
        if (!File.Exists(run.Verdict))
            return null;
        using var file = File.OpenRead(run.Verdict);
        var policy = new OutcomePolicy { AcceptsKnown = run.ReadSubject()?.AcceptsKnown == true };
        return policy.Decide(VerdictFile.Read(file, run.Verdict), ComparisonFile.Read(run)?.Result ?? default);
    }

    /// <summary>The names of the causes in which the run's build is worse than its base.</summary>
    /// <exception cref="StoreException">Its comparison is damaged.</exception>
    public static IReadOnlyCollection<string> ReadBlamed(RunFolder run) =>
    [
        .. (ComparisonFile.Read(run)?.Causes ?? [])
            .Where(cause => cause.Verdict == Verdict.Invalid)
            .Select(cause => cause.Signature),
    ];
}
