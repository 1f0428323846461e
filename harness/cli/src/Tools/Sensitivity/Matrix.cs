using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Cli.Launch.Defects;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>Which defects were found how often, and whether a sound node was blamed; as a table in Markdown.</summary>
internal sealed class Matrix
{
    /// <summary>So many at the head of the node's list are the gravest.</summary>
    private const int Gravest = 12;

    private const double BarOfGravest = 19.0 / 20;
    private const double BarOfOthers = 9.0 / 10;
    private const double BarOfSound = 1;

    private readonly ImmutableArray<MatrixRow> _defects;
    private readonly ImmutableArray<MatrixRow> _sound;

    /// <param name="known">All defects, the gravest first.</param>
    /// <param name="outcomes">Every run.</param>
    public Matrix(ImmutableArray<PlantedDefect> known, IEnumerable<TrialOutcome> outcomes)
    {
        var rows = outcomes.GroupBy(outcome => outcome.Trial.Row, StringComparer.Ordinal).Select(row => row.ToImmutableArray()).ToList();
        _defects = [.. rows.Where(row => row[0].Trial.Defect is not null).Select(row => new MatrixRow(row, known.IndexOf(row[0].Trial.Defect!) < Gravest ? BarOfGravest : BarOfOthers))];
        _sound = [.. rows.Where(row => row[0].Trial.Defect is null).Select(row => new MatrixRow(row, BarOfSound))];
    }

    /// <summary>Whether every defect was found as often as it must be, by the checker that must find it, and the sound node was never blamed.</summary>
    public bool Holds => _defects.Concat(_sound).All(row => row.Holds);

    /// <summary>The defects that were not found as often as they must be, as <c>--only</c> takes them.</summary>
    public string Missed => string.Join(' ', _defects.Where(row => !row.Holds).Select(row => row.Trial.Row));

    /// <summary>The scenarios in which the sound node was blamed.</summary>
    public string Blamed => string.Join(' ', _sound.Where(row => !row.Holds).Select(row => row.Trial.Scenario.Name));

    /// <summary>The scenarios in which no run of the sound node was decided: that it was not blamed says nothing there.</summary>
    public string Undecided => string.Join(' ', _sound.Where(row => row.Unknown == row.Outcomes.Length).Select(row => row.Trial.Scenario.Name));

    /// <summary>Whether something was run, and every row says something.</summary>
    public bool IsDecided => _defects.Length + _sound.Length > 0 && Undecided.Length == 0;

    public void Write(TextWriter output)
    {
        if (!_defects.IsEmpty)
            WriteDefects(output);
        if (!_sound.IsEmpty)
            WriteSound(output);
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
            output.WriteLine($"| {defect.Name} | {defect.Id} | {defect.Scenario} | {defect.Checker} | {row.Expected} of {row.Outcomes.Length} | {string.Join(", ", row.Alarms)} | {Seconds(row.Median)} | {Mark(row)} |");
        }
    }

    private void WriteSound(TextWriter output)
    {
        output.WriteLine();
        output.WriteLine(
            "| scenario without defects | runs without a false positive | unknown | checkers that failed (runs) | "
            + "median time | |");
        output.WriteLine("|---|---|---|---|---|---|");
        foreach (var row in _sound)
            output.WriteLine($"| {row.Trial.Scenario.Name} | {row.Expected} of {row.Outcomes.Length} | {row.Unknown} | {string.Join(", ", row.Alarms)} | {Seconds(row.Median)} | {Mark(row)} |");
    }

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0} s");

    private static string Mark(MatrixRow row) =>
        row.Holds ? "" : row.Trial.Defect is null ? "**false positive**" : "**missed**";
}
