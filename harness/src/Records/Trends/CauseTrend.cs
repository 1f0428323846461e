using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Records.Trends;

/// <summary>The history of one failure cause across archived runs.</summary>
/// <param name="Mechanism">The stable name of the failure mode.</param>
/// <param name="What">A phrase that describes the failure mode.</param>
/// <param name="Runs">How many runs showed it.</param>
/// <param name="First">The first of them.</param>
/// <param name="Last">The last of them.</param>
/// <param name="Since">How many runs of the same kind as the last one came after it, without showing it.</param>
internal sealed record CauseTrend(string Mechanism, string What, int Runs, RunOutline First, RunOutline Last, int Since)
{
    /// <summary>
    /// The cause's signature. Null if only earlier releases archived it, in which case its failure mode identifies it.
    /// </summary>
    public string? Signature { get; init; }

    /// <summary>The cause's known issue, if it has one.</summary>
    public string? KnownIssue { get; init; }

    public string? KnownIssueLink { get; init; }

    /// <summary>
    /// The number of runs in which the known issue counted as new: it was listed as fixed, or had other consequences.
    /// </summary>
    public int Uncovered { get; init; }

    /// <summary>
    /// A label such as "new", "known issue U-05", "inconclusive" (it only made runs unknown) or "unclassified" (old
    /// archive data).
    /// </summary>
    public string Status => KnownIssue switch
    {
        null when Last.Verdict != Verdict.Invalid => "inconclusive",
        null => Last.RecordedOutcome is null ? "unclassified" : "new",
        _ when Uncovered == Runs => $"new, like known issue {KnownIssue}",
        _ when Uncovered > 0 => $"new in {Uncovered} of {Runs}, else known issue {KnownIssue}",
        _ => $"known issue {KnownIssue}",
    };

    /// <summary>Returns one trend per identity: new causes first, then by most recent occurrence.</summary>
    public static IEnumerable<CauseTrend> Of(IReadOnlyList<RunOutline> runs) => Find(runs).Select(found => found.Trend);

    /// <summary>Returns each cause's trend with its identity and the indexes of the runs that showed it.</summary>
    internal static IEnumerable<(CauseTrend Trend, string Identity, List<int> Runs)> Find(
        IReadOnlyList<RunOutline> runs)
    {
        // A cause that was archived without a signature continues in a later one with the same title.
        var signed = runs.SelectMany(run => run.Causes).Where(cause => cause.Signature is not null)
            .ToLookup(cause => cause.What, StringComparer.Ordinal);
        return
            from run in runs.Index()
            from cause in run.Item.Causes
            let named = cause.Signature is null ? signed[cause.What].FirstOrDefault() ?? cause : cause
            let isProven = run.Item.Verdict == Verdict.Invalid
            group (run.Index, Cause: cause with { Signature = named.Signature })
                by (Name: cause.Identity.Issue ?? named.Identity.Key, IsProven: isProven) into shown
            let trend = Create(runs, [.. shown])
            orderby !shown.Key.IsProven, trend.KnownIssue is not null, trend.Uncovered == 0,
                shown.Last().Index descending
            select (trend, shown.Key.Name, shown.Select(entry => entry.Index).Distinct().ToList());
    }

    private static CauseTrend Create(IReadOnlyList<RunOutline> runs, List<(int Index, CauseOutline Cause)> shown)
    {
        var (last, cause) = shown[^1];
        var since = runs.Skip(last + 1).Count(later => RunKind.Of(later) == RunKind.Of(runs[last]));
        var count = shown.DistinctBy(entry => entry.Index).Count();
        return new CauseTrend(cause.Mechanism, cause.What, count, runs[shown[0].Index], runs[last], since)
        {
            Signature = cause.Signature,
            KnownIssue = shown.Select(entry => entry.Cause.Identity.Issue).LastOrDefault(id => id is not null),
            KnownIssueLink = shown.Select(entry => entry.Cause.KnownIssueLink).LastOrDefault(link => link is not null),
            Uncovered = shown.Where(entry => entry.Cause.Identity is { Issue: not null, IsKnown: false })
                .DistinctBy(entry => entry.Index).Count(),
        };
    }
}
