using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Trends;

namespace Elastickv.Jepsen.Cli.Launch.Archives;

/// <summary>
/// Formats the report of <c>trends</c>: verdicts, causes, flakiness and performance of archived runs.
/// </summary>
internal static class TrendsText
{
    private const int MaxBuilds = 4;
    private const int MaxName = 80;

    public static IEnumerable<string> Lines(ImmutableArray<RunOutline> runs, ImmutableArray<RunSpeed> speeds) =>
    [
        string.Create(CultureInfo.InvariantCulture, $"{runs.Length} run{(runs.Length == 1 ? "" : "s")} from {Day(runs[0])} to {Day(runs[^1])}: {string.Join(", ", Verdicts(runs))}"),
        "",
        .. Causes(runs),
        "",
        .. ColumnText.Lines(
            ["scenario", " runs", " valid", " invalid", " unknown", " flaky"],
            KindTrend.Of(runs).Select(kind => (string[])[TextLayout.Clip(kind.Name, MaxName), Text(kind.Runs), Text(kind.Valid), Text(kind.Invalid), Text(kind.Unknown), Flaky(kind)])),
        "",
        .. Speeds(speeds),
    ];

    private static IEnumerable<string> Verdicts(ImmutableArray<RunOutline> runs) =>
        runs.CountBy(run => run.Outcome).OrderBy(count => count.Key).Select(count => string.Create(CultureInfo.InvariantCulture, $"{count.Value} {VerdictName.Of(count.Key)}"));

    private static IEnumerable<string> Causes(ImmutableArray<RunOutline> runs)
    {
        var causes = CauseTrend.Of(runs).ToList();
        var unexplained = runs.Where(run => run is { Verdict: Verdict.Invalid, Causes.IsEmpty: true })
            .Select(run =>
                $"{run.Folder} is invalid, and its verdict is too old to name causes: judge it first with {Executable.Name} judge")
            .ToList();
        return causes.Count == 0
            ? unexplained.DefaultIfEmpty("no run has a cause")
            : causes.SelectMany(Describe).Prepend("runs  cause").Concat(unexplained);
    }

    private static IEnumerable<string> Describe(CauseTrend cause)
    {
        var since = cause.Since == 0 ? "" : $"; runs of that kind since: {Text(cause.Since)}";
        yield return TextLayout.Clip(
            $"{Text(cause.Runs),4}  [{(cause.Status == "inconclusive" ? "unknown" : cause.Status)}] {cause.What}");
        if (cause.KnownIssueLink is { } link)
            yield return PrintableText.Of($"        see   {link.ReplaceLineEndings(" ")}");
        if (cause.Runs > 1)
            yield return TextLayout.Clip($"        first {Place(cause.First)}");
        yield return TextLayout.Clip($"        last  {Place(cause.Last)}{since}");
    }

    /// <summary>
    /// Formats throughput and latency by phase and operation, with each program's latest builds in adjacent rows.
    /// </summary>
    private static IEnumerable<string> Speeds(ImmutableArray<RunSpeed> speeds)
    {
        var trends = SpeedTrend.Of(speeds).ToList();
        var builds = trends.Select(trend => trend.Build).Distinct()
            .GroupBy(build => build.Program, StringComparer.Ordinal)
            .SelectMany(program => program.TakeLast(MaxBuilds)).ToList();
        var phases = trends.Select(trend => trend.Phase).Distinct().ToList();
        var hasSeveral = builds.Exists(build => build.Program != builds[0].Program);
        return ColumnText.Lines(
            ["phase", "operation", "build", " runs", " ok/s", " median ms", " p99 ms"],
            trends.Where(trend => builds.Contains(trend.Build))
                .OrderBy(trend => phases.IndexOf(trend.Phase)).ThenBy(trend => trend.Function, StringComparer.Ordinal)
                .ThenBy(trend => builds.IndexOf(trend.Build))
                .Select(trend => (string[])
                [
                    trend.Phase, trend.Function, Name(trend.Build), Text(trend.Runs), Text(trend.PerSecond),
                    Text(trend.Median), Text(trend.Percentile99),
                ]));

        string Name(ArchivedBuild build) =>
            TextLayout.Clip(hasSeveral ? $"{build.Program} {build.Label}".TrimStart() : build.Label, MaxName);
    }

    private static string Flaky(KindTrend kind) => kind.Flakiness is { } part ? string.Create(CultureInfo.InvariantCulture, $"{part * 100:0} %") : "-";

    private static string Place(RunOutline run) =>
        $"{Day(run)} {run.Folder}{(run.Commit is null ? "" : $" @{run.Build.Label}")}";

    private static string Day(RunOutline run) => run.Started.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static string Text(int count) => count.ToString(CultureInfo.InvariantCulture);

    private static string Text(double? number) => number is { } known ? known.ToString("0.0", CultureInfo.InvariantCulture) : "-";
}
