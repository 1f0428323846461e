using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Records.Trends;

/// <summary>How the runs of one scenario, or of random plans under one name, ended.</summary>
/// <param name="Name">The scenario or the name, and the planted defect if there is one.</param>
public sealed record KindTrend(string Name, int Runs, int Valid, int Invalid, int Unknown)
{
    /// <summary>The runs that followed another one of the same kind, of the same commit.</summary>
    public required int Repeated { get; init; }

    /// <summary>Those of them that ended otherwise than the one before: with nothing changed, only chance can be the reason.</summary>
    public required int Flips { get; init; }

    /// <summary>0 for a scenario that always ends alike, 1 for one that never does; null if none was repeated.</summary>
    public double? Flakiness => Repeated == 0 ? null : (double)Flips / Repeated;

    /// <summary>The flakiest first.</summary>
    public static IEnumerable<KindTrend> Of(IReadOnlyList<RunOutline> runs) =>
        runs.GroupBy(RunKind.Of, StringComparer.Ordinal).Select(Of).OrderByDescending(trend => trend.Flakiness ?? -1).ThenBy(trend => trend.Name, StringComparer.Ordinal);

    private static KindTrend Of(IGrouping<string, RunOutline> runs)
    {
        var pairs = runs.GroupBy(run => run.Commit, StringComparer.Ordinal).SelectMany(commit => commit.Zip(commit.Skip(1))).ToList();
        return new KindTrend(runs.Key, runs.Count(), Count(runs, Verdict.Valid), Count(runs, Verdict.Invalid), Count(runs, Verdict.Unknown))
        {
            Repeated = pairs.Count,
            Flips = pairs.Count(pair => pair.First.Outcome != pair.Second.Outcome
                && !IsAcceptedIn(pair.First, pair.Second)
                && !IsAcceptedIn(pair.Second, pair.First)),
        };
    }

    /// <summary>Whether the bugs that failed one run showed in the other too, so that only the lists differ.</summary>
    private static bool IsAcceptedIn(RunOutline failed, RunOutline other) =>
        failed is { Outcome: Verdict.Invalid, Causes.IsEmpty: false }
        && other.Verdict == Verdict.Invalid
        && failed.Causes.Where(cause => cause.KnownIssue is null).All(cause => other.Causes.Any(same =>
            (same.Signature ?? same.Mechanism) == (cause.Signature ?? cause.Mechanism)));

    private static int Count(IEnumerable<RunOutline> runs, Verdict verdict) => runs.Count(run => run.Outcome == verdict);
}
