using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Cli.Launch.Defects;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>
/// The sensitivity results as Markdown tables: detection rates of planted defects, and false positives on the correct
/// node.
/// </summary>
internal sealed class Matrix
{
    /// <summary>The number of most severe defects, listed first, that need the higher detection rate.</summary>
    private const int SevereDefectCount = 12;

    private const double MinSevereDetectionRate = 19.0 / 20;
    private const double MinDetectionRate = 9.0 / 10;
    private const double MinCorrectPassRate = 1;

    private readonly ImmutableArray<MatrixRow> _defects;
    private readonly ImmutableArray<MatrixRow> _correct;

    /// <param name="known">All defects, most severe first.</param>
    public Matrix(ImmutableArray<PlantedDefect> known, IEnumerable<TrialOutcome> outcomes)
    {
        var rows = outcomes.GroupBy(outcome => outcome.Trial.Row, StringComparer.Ordinal).Select(row => row.ToImmutableArray()).ToList();
        _defects =
        [
            .. rows.Where(row => row[0].Trial.Defect is not null)
                .Select(row => new MatrixRow(
                    row,
                    known.IndexOf(row[0].Trial.Defect!) < SevereDefectCount
                        ? MinSevereDetectionRate
                        : MinDetectionRate)),
        ];
        _correct = [.. rows.Where(row => row[0].Trial.Defect is null).Select(row => new MatrixRow(row, MinCorrectPassRate))];
    }

    /// <summary>
    /// Whether every defect met its detection rate with the expected checker, and no false positive occurred.
    /// </summary>
    public bool Holds => _defects.Concat(_correct).All(row => row.Holds);

    /// <summary>The defects below their required detection rate, in <c>--only</c> syntax.</summary>
    public string Missed => string.Join(' ', _defects.Where(row => !row.Holds).Select(row => row.Trial.Row));

    /// <summary>The scenarios with a false positive.</summary>
    public string FalsePositives => string.Join(' ', _correct.Where(row => !row.Holds).Select(row => row.Trial.Scenario.Name));

    /// <summary>The scenarios in which every run of the correct node was unknown.</summary>
    public string Undecided => string.Join(' ', _correct.Where(row => row.Unknown == row.Outcomes.Length).Select(row => row.Trial.Scenario.Name));

    /// <summary>Whether any trial ran and no scenario on the correct node had only unknown verdicts.</summary>
    public bool IsDecided => _defects.Length + _correct.Length > 0 && Undecided.Length == 0;

    public void Write(TextWriter output)
    {
        if (!_defects.IsEmpty)
            WriteDefects(output);
        if (!_correct.IsEmpty)
            WriteCorrectNode(output);
    }

    private void WriteDefects(TextWriter output)
    {
        var runs = _defects.SelectMany(row => row.Outcomes).OrderBy(outcome => outcome.Lasted).ToList();
        output.WriteLine();
        output.WriteLine(
            $"{runs.Count(run => run.IsExpected)} of {runs.Count} runs found their defect. Time from cluster start to "
            + $"verdict: median {Seconds(runs[runs.Count / 2].Lasted)}, "
            + $"maximum {Seconds(runs[^1].Lasted)} ({runs[^1].Trial.Row}).");
        output.WriteLine();
        output.WriteLine(
            "| defect | id | scenario | expected checker | found in | checkers that failed (runs) | median time | |");
        output.WriteLine("|---|---|---|---|---|---|---|---|");
        foreach (var row in _defects)
        {
            var defect = row.Trial.Defect!;
            output.WriteLine(
                $"| {defect.Name} | {defect.Id} | {defect.Scenario} | {defect.Checker} | {row.Expected} of "
                    + $"{row.Outcomes.Length} | {string.Join(", ", row.Alarms)} | {Seconds(row.Median)} | {Mark(row)} "
                    + $"|");
        }
    }

    private void WriteCorrectNode(TextWriter output)
    {
        output.WriteLine();
        output.WriteLine(
            "| scenario without defects | runs without a false positive | unknown | checkers that failed (runs) | "
            + "median time | |");
        output.WriteLine("|---|---|---|---|---|---|");
        foreach (var row in _correct)
            output.WriteLine($"| {row.Trial.Scenario.Name} | {row.Expected} of {row.Outcomes.Length} | {row.Unknown} | {string.Join(", ", row.Alarms)} | {Seconds(row.Median)} | {Mark(row)} |");
    }

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0} s");

    private static string Mark(MatrixRow row) =>
        row.Holds ? "" : row.Trial.Defect is null ? "**false positive**" : "**missed**";
}
