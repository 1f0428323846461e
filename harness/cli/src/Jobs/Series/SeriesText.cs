using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

internal static class SeriesText
{
    public const string Stopping = "\nStopping: the running cluster is removed, which takes a few seconds.";

    /// <summary>Prints a label, awaits the run, and completes the line with its result.</summary>
    public static async Task<RunSample> ShowAsync(string label, Func<Task<RunSample>> run, TextWriter output)
    {
        output.Write($"  {label} … ");
        await output.FlushAsync(CancellationToken.None);
        RunSample? result = null;
        try
        {
            return result = await run();
        }
        finally
        {
            output.WriteLine(Describe(result));
        }
    }

    public static string Describe(RunSample? result) =>
        ErrorLine.Of(result?.ToString() ?? "not finished");

    /// <summary>Formats the summary of repeated runs, ending in "N of M invalid".</summary>
    /// <param name="sought">The cause that the plan once showed; null for none.</param>
    /// <param name="lead">What precedes that count in the last line.</param>
    public static IEnumerable<string> Summarize(
        IReadOnlyList<RunSample> runs, SoughtCause? sought, Verdict verdict, string lead = "")
    {
        var invalid = runs.Count(run => run.Verdict == Verdict.Invalid);
        var uncounted = runs
            .Where(run => run.Verdict != Verdict.Invalid && !(sought?.Counts(run) ?? run.Verdict == Verdict.Valid))
            .ToList();
        if (uncounted is [var first, ..])
        {
            var why = sought is null ? "were unknown" : $"missed the trigger ({sought.FindMissing(first).First()})";
            yield return $"Not counted: {uncounted.Count} of {runs.Count} runs {why}.";
        }

        var tally = sought?.Count(runs) ?? new Tally(invalid, runs.Count - uncounted.Count, Findings: 0);
        if (sought is not null)
            yield return PrintableText.Of($"Shown by {tally} runs that reached its trigger: {sought.Name}");
        if (tally is { Shown: 0, Runs: > 0 })
        {
            var percent = Math.Ceiling(Statistics.RateRuledOut(tally.Runs) * 100);
            yield return string.Create(
                CultureInfo.InvariantCulture, $"This rules out a rate of {percent}% or more, with 95% confidence.");
        }

        foreach (var line in Conclude(verdict, $"{lead}{invalid} of {runs.Count - uncounted.Count} invalid"))
            yield return line;
    }

    public static List<string> Conclude(Verdict verdict, string reason) =>
        VerdictLine.List(VerdictName.Of(verdict).ToUpperInvariant(), reason, "");

    /// <summary>Formats one line per failure cause. A regression also names the first run that showed it.</summary>
    public static IEnumerable<string> List(BuildComparison comparison) =>
        comparison.Causes.SelectMany(cause => cause is { Verdict: Verdict.Invalid, Run: { } run }
            ? [$"  {cause}", $"    first in {PrintableText.Of(run)}"]
            : (string[])[$"  {cause}"]);
}
