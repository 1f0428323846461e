using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Logs;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>A node's log in a report. A long one keeps the start, the end and the lines around each cause.</summary>
/// <param name="File">Its path on the node's disk, as findings name it.</param>
/// <param name="Location">Where the whole log is in the run's folder.</param>
/// <param name="IsCut">Whether lines are missing.</param>
/// <param name="Lines">The lines that were kept.</param>
internal sealed record PageLog(string Node, string File, string Location, bool IsCut, IReadOnlyList<PageLog.Line> Lines)
{
    public const int LinesAtEachEnd = 2_000;
    public const int MaxWidth = 2_000;

    private const int LinesAroundCause = 100;
    private const int MaxCauses = 10;

    public static PageLog Of(StoredLog log, IEnumerable<Cause> causes)
    {
        var marks = log.Locate([.. causes.OrderBy(CauseSection.IsCovered).Take(MaxCauses)]);
        var nearCauses = marks
            .SelectMany(mark => Enumerable.Range(mark.Index - LinesAroundCause, 2 * LinesAroundCause))
            .ToHashSet();
        var (kept, tail, isCut) =
            (new List<(int Index, LogLine Line)>(), new Queue<(int Index, LogLine Line)>(), false);
        foreach (var (index, line) in log.Read().Index())
        {
            tail.Enqueue((index, line with { Text = TextLayout.Shorten(line.Text, MaxWidth) }));
            if (tail.Count <= LinesAtEachEnd)
                continue;
            var oldest = tail.Dequeue();
            if (oldest.Index < LinesAtEachEnd || nearCauses.Contains(oldest.Index))
                kept.Add(oldest);
            else
                isCut = true;
        }

        var fatal = log.FatalMessages.Select(message => TextLayout.Shorten(message, MaxWidth)).ToList();
        var lines = kept.Concat(tail).Select(entry => new Line(
            entry.Index + 1,
            entry.Line.Offset,
            PageContent.Seconds(entry.Line.Time ?? 0),
            PrintableText.Of(entry.Line.Text.Replace("\t", "    ", StringComparison.Ordinal)),
            fatal.Exists(message => entry.Line.Text.Contains(message, StringComparison.Ordinal))));
        return new PageLog(log.Node, log.File.Path, log.Location, isCut, [.. lines]);
    }

    /// <summary>A line with its number from 1, and its time in seconds since the start of the run.</summary>
    internal sealed record Line(int Number, long Offset, double At, string Text, bool IsFatal);
}
