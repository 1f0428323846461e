using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats a report item as plain text, for the screen, text files and JUnit.</summary>
internal static class ItemText
{
    private const string Indent = "   ", Quoted = "  ";

    /// <summary>The limits of the short form, which keep one failure within a screen.</summary>
    private const int MaxSteps = 10, MaxEvidence = 7, MaxPerSource = 2, MaxRemedies = 2, MaxWidth = 400;

    /// <summary>A log line's level is among its first words, after the date and the time.</summary>
    private const int LevelWords = 4;

    /// <summary>Formats an item's title and all of its details, followed by those of its symptoms.</summary>
    public static IEnumerable<string> FormatWhole(string title, ReportItem item) =>
    [
        PrintableText.Of(title),
        .. Format(item, isWhole: true),
        .. item.Symptoms.SelectMany(one => FormatWhole($"Symptom: {one.Text}", one with { Remedy = null }))
            .Select(line => Indent + line),
    ];

    /// <summary>Formats everything but the title, indented.</summary>
    public static IEnumerable<string> Format(ReportItem item, bool isWhole) => ListProof(item, isWhole)
        .Concat(item.Command is null ? [] : [$"replay: {item.Command}"])
        .Concat(item.ListRemedies().SelectMany(remedy => FormatRemedy(remedy.Advice, remedy.Lines, isWhole)))
        .Select(line => Indent + PrintableText.Of(line));

    /// <summary>Lists the steps, the outcome and the evidence, without commands.</summary>
    public static IEnumerable<string> ListProof(ReportItem item, bool isWhole)
    {
        var rows = item.Contrast?.ListRows().ToList() ?? [];
        string?[] lines =
        [
            .. ListSteps(item.Steps, isWhole).Select(step => Quoted + Clip(step)),
            .. rows.Select(row => $"{row.Label}:".PadRight(rows.Max(one => one.Label.Length) + 2) + row.Text),
            item.Meaning,
            .. isWhole ? item.Evidence : ShortenEvidence(item.Evidence).Select(Clip),
            item.Files is null ? null : $"logs and disks: {item.Files}",
            .. item.Notes,
            item.Symptoms.IsEmpty ? null : $"{item.SymptomsTitle}, such as \"{item.Symptoms[0].Text}\"",
        ];
        return lines.OfType<string>();

        string Clip(string line) => isWhole ? line : TextLayout.Shorten(line, MaxWidth);
    }

    /// <summary>Checks whether evidence is a node's log line of a level that reports no trouble.</summary>
    public static bool IsRoutine(string line) => line.Split(": ", 2) is [var source, var text]
        && source.Contains("log of ", StringComparison.Ordinal)
        && text.Split(' ').Take(LevelWords).Any(word => word.TrimEnd(':') is "INFO" or "DEBUG" or "level=INFO");

    private static ImmutableArray<string> ListSteps(ImmutableArray<string> steps, bool isWhole) =>
        isWhole || steps.Length <= MaxSteps
            ? steps
            : [steps[0], $"... {steps.Length - MaxSteps + 1} more lines", .. steps.TakeLast(MaxSteps - 2)];

    /// <summary>Keeps the last lines of each source, because a log ends with the reason for a failure.</summary>
    public static IEnumerable<string> ShortenEvidence(ImmutableArray<string> lines)
    {
        lines = lines.RemoveAll(IsRoutine);
        if (lines.Length <= MaxEvidence)
            return lines;
        var kept = lines.GroupBy(line => line.Split(": ")[0], StringComparer.Ordinal)
            .SelectMany(source => source.TakeLast(MaxPerSource)).ToList();
        return kept.Where((_, at) => at < MaxPerSource || at >= kept.Count - MaxEvidence + MaxPerSource);
    }

    private static IEnumerable<string> FormatRemedy(string advice, List<string> lines, bool isWhole) =>
        isWhole || lines.Count <= MaxRemedies
            ? [$"{advice}:", .. lines.Select(line => Quoted + line)]
            : [$"{advice} from the report:", Quoted + lines[0]];
}
