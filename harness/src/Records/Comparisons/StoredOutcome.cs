using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>
/// Determines a stored run's outcome from its verdict, its recorded <c>--accept-known</c> option and its comparison
/// with a base build.
/// </summary>
internal static class StoredOutcome
{
    /// <summary>Reads a stored run's outcome, or returns null if it has no verdict.</summary>
    /// <exception cref="StoreException">Its comparison is damaged.</exception>
    public static RunOutcome? Read(RunFolder run)
    {
        if (!File.Exists(run.Verdict))
            return null;
        using var file = File.OpenRead(run.Verdict);
        return Decide(run, VerdictFile.Read(file, run.Verdict));
    }

    /// <exception cref="StoreException">Its comparison is damaged.</exception>
    internal static RunOutcome Decide(RunFolder run, RunVerdict verdict) =>
        new OutcomePolicy { AcceptsKnown = verdict.AcceptsKnown ?? run.ReadSubject()?.AcceptsKnown ?? false }
            .Decide(verdict, ComparisonFile.Read(run)?.Result ?? default);

    /// <exception cref="StoreException">Its comparison is damaged.</exception>
    internal static RunOutcome Decide(StoredRun run, RunVerdict verdict) =>
        Decide(run.Folder, verdict with { AcceptsKnown = verdict.AcceptsKnown ?? run.Subject.AcceptsKnown });

    /// <summary>The names of the causes in which the run's build is worse than its base.</summary>
    /// <exception cref="StoreException">Its comparison is damaged.</exception>
    public static IReadOnlyCollection<string> ReadBlamed(RunFolder run) =>
        [.. ReadWorse(run).Select(cause => cause.Appearance)];

    /// <summary>Returns the known issues on which the run's build is worse than its base.</summary>
    internal static HashSet<string?> ReadBlamedIssues(RunFolder run) =>
        [.. ReadWorse(run).Select(cause => cause.Known).Where(known => known is not null)];

    /// <summary>
    /// Ranks a run's causes by <see cref="CauseIdentity.Rank"/>, after any known issues that regressed.
    /// </summary>
    internal static ImmutableArray<Cause> RankCauses(RunFolder run, RunVerdict verdict)
    {
        var issues = ReadBlamedIssues(run);
        var ranked = CauseIdentity.Rank(HarmOrder.Sort(verdict.Causes, []), CauseIdentity.Of, ReadBlamed(run));
        return [.. ranked.OrderBy(cause => !issues.Contains(cause.Known))];
    }

    private static IEnumerable<ComparedCause> ReadWorse(RunFolder run) =>
        (ComparisonFile.Read(run)?.Causes ?? []).Where(cause => cause.Verdict == Verdict.Invalid);
}
