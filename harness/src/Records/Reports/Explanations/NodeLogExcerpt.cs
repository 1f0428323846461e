using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Logs;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>Adds the affected nodes' log lines around a cause's first evidence to a bug report.</summary>
internal static class NodeLogExcerpt
{
    private const int LinesAfter = 2;
    private const int MaxLines = 12;
    private const int MaxNodes = 3;
    private const int MaxWidth = 300;

    /// <summary>
    /// The marker that starts a wrapped Go error's inline stack, which is cut to keep the message visible.
    /// </summary>
    private const string InlineStack = @"\n(1) ";

    public static void Append(StringBuilder text, StoredRun run, Cause cause)
    {
        var logs = StoredLog.All(run).Where(log => cause.Nodes.Contains(log.Node));
        foreach (var log in logs.OrderBy(log => log.Node != cause.First.Node).Take(MaxNodes))
        {
            var lines = Lines(log, cause);
            if (lines.Count == 0)
                continue;
            text.Paragraph($"The log of {Markdown.Text(log.Node)} at that time:");
            text.Paragraph(Markdown.Block(lines.Select(line => TextLayout.Shorten(RunPaths.Strip(line, run.Folder), MaxWidth))));
        }
    }

    /// <summary>
    /// Checks whether a log line is a Go stack frame. Excerpts omit those, so that the panic message stays visible.
    /// </summary>
    private static bool IsStackFrame(string line) =>
        line.StartsWith('\t')
            || line.StartsWith("created by ", StringComparison.Ordinal)
            || (line.EndsWith(')') && !line.Split('(')[0].Contains(' ', StringComparison.Ordinal));

    /// <summary>
    /// Returns the log lines leading up to the one that shows the cause, or else those around the cause's time.
    /// </summary>
    private static List<string> Lines(StoredLog log, Cause cause)
    {
        var (index, isProof) = log.Locate([cause])[0];
        var lines = isProof
            ? log.Read().Take(index + 1)
            : log.Read().Take(index + 1 + LinesAfter)
                .Where(line => line.Time - cause.Time is >= -StoredLog.TimeTolerance and <= StoredLog.TimeTolerance);
        var last = lines.Select(line => line.Text).Where(line => !IsStackFrame(line)).TakeLast(MaxLines);
        return [.. last.Select(line => line.Split(InlineStack) is [var message, _, ..] ? $"{message} …" : line)];
    }
}
