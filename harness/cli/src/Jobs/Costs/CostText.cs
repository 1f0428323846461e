using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Costs;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>Formats performance comparisons as tables or in Go's benchmark format.</summary>
internal static class CostText
{
    public static IEnumerable<string> FormatTable(CostReport report)
    {
        var table = ColumnText.Lines(
            ["measure", $" {report.Baseline}", $" {report.Candidate}", "unit", "ratio (95%)", "budget", "result"],
            report.Ratios.Select(ratio => new[]
            {
                ratio.Name, Format(ratio.Baseline), Format(ratio.Candidate), ratio.Unit, ratio.FormatRatio(),
                ratio.FormatBudget(), ratio.FormatStatus(),
            }));
        return report.FailedRounds == 0
            ? table
            : table.Append($"Rounds left out because a request failed: {report.FailedRounds}");
    }

    /// <summary>One line for each round, load and cluster, for <c>benchstat -col /cluster</c>.</summary>
    public static IEnumerable<string> FormatBenchmarks(CostReport report, IEnumerable<LoadPair> pairs) =>
        from pair in pairs
        from side in new (string Name, LoadTotals Totals)[]
        {
            (report.Baseline, pair.Baseline), (report.Candidate, pair.Candidate),
        }
        let values =
            from measure in CostMeasure.Defaults
            where measure.Load == pair.Load && double.IsFinite(measure.Read(side.Totals))
            select $"{Format(measure.Read(side.Totals))} {measure.Unit}"
        select $"Benchmark{pair.Load}/cluster={side.Name} {side.Totals.Operations} {string.Join(' ', values)}";

    /// <summary>One row for each report, with the measures that have a budget and the CPU time of a write.</summary>
    public static IEnumerable<string> FormatTrend(ImmutableArray<CostReport> reports)
    {
        const int CommitLength = 12;
        string[] names = [.. CostMeasure.Defaults.Where(one => one.Budget > 0).Select(one => one.Name), "write-cpu"];
        var rows = reports.Select(report => (string[])
        [
            report.Started.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture),
            ErrorLine.Of(string.Concat((report.Commit ?? "unknown").Take(CommitLength))),
            .. names.Select(name => report.Ratios.FirstOrDefault(ratio => ratio.Name == name)?.FormatRatio() ?? ""),
            report.Status == BudgetStatus.Exceeded ? "exceeded" : "",
        ]);
        var table = ColumnText.Lines(["measured", "commit", .. names, ""], rows).Select(line => $"  {line}");
        return reports.IsEmpty ? [] : ["", "Cost of encryption: encrypted to clear, with 95% intervals", .. table];
    }

    private static string Format(double value) =>
        value.ToString(value < 100 ? "0.0" : "0", CultureInfo.InvariantCulture);
}
