using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Records.Trends;

/// <summary>How the runs of one scenario, or of random plans under one name, ended.</summary>
/// <param name="Name">The scenario or the name, and the planted defect if there is one.</param>
internal sealed record KindTrend(string Name, int Runs, int Valid, int Invalid, int Unknown)
{
    /// <summary>The number of runs that repeated an earlier one on the same build.</summary>
    public required int Repeated { get; init; }

    /// <summary>The number of repeated runs whose outcome differed from the previous run on that build.</summary>
    public required int Flips { get; init; }

    /// <summary>The fraction of repeated runs whose outcome changed; null if none was repeated.</summary>
    public double? Flakiness => Repeated == 0 ? null : (double)Flips / Repeated;

    /// <summary>Returns one trend per kind of run, flakiest first.</summary>
    public static IEnumerable<KindTrend> Of(IReadOnlyList<RunOutline> runs) =>
        runs.GroupBy(RunKind.Of, StringComparer.Ordinal).Select(Of).OrderByDescending(trend => trend.Flakiness ?? -1).ThenBy(trend => trend.Name, StringComparer.Ordinal);

    private static KindTrend Of(IGrouping<string, RunOutline> runs)
    {
        var pairs = runs.Where(run => run.Build.IsIdentified).GroupBy(run => run.Build)
            .SelectMany(build => build.Zip(build.Skip(1))).ToList();
        return new KindTrend(runs.Key, runs.Count(), Count(runs, Verdict.Valid), Count(runs, Verdict.Invalid), Count(runs, Verdict.Unknown))
        {
            Repeated = pairs.Count,
            Flips = pairs.Count(pair => pair.First.Outcome != pair.Second.Outcome
                && !IsAcceptedIn(pair.First, pair.Second)
                && !IsAcceptedIn(pair.Second, pair.First)),
        };
    }

    /// <summary>
    /// Checks whether the bugs that failed one run also occurred in the other, so that only the known-issue lists
    /// differ.
    /// </summary>
    private static bool IsAcceptedIn(RunOutline failed, RunOutline other) =>
        failed is { Outcome: Verdict.Invalid, Causes.IsEmpty: false }
        && other.Verdict == Verdict.Invalid
        && failed.Causes.Where(cause => cause.KnownIssue is null)
            .All(cause => other.Causes.Any(same => same.Identity.Appearance == cause.Identity.Appearance));

    private static int Count(IEnumerable<RunOutline> runs, Verdict verdict) => runs.Count(run => run.Outcome == verdict);
}
