using System.Text;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>What the nodes that show a cause wrote to their logs around its first evidence.</summary>
internal static class NodeLogExcerpt
{
    private const long Before = 2_000_000_000;
    private const long After = 1_000_000_000;
    private const int MaxLines = 12;
    private const int MaxNodes = 3;
    private const int MaxWidth = 300;

    public static void Append(StringBuilder text, StoredRun run, Cause cause, long time)
    {
        foreach (var node in cause.Nodes.Take(MaxNodes))
        {
            var lines = Lines(run, node, time);
            if (lines.Count == 0)
                continue;
            text.Paragraph($"The log of {Markdown.Text(node)} at that time:");
            text.Paragraph(Markdown.Block(lines.Select(line => TextLayout.Shorten(RunPaths.Strip(line, run.Folder), MaxWidth))));
        }
    }

    /// <summary>The cause shows the frames that matter. The rest of a Go stack would push the panic out of the excerpt.</summary>
    private static bool IsStackFrame(string line) =>
        line.StartsWith('\t')
            || line.StartsWith("created by ", StringComparison.Ordinal)
            || (line.EndsWith(')') && !line.Split('(')[0].Contains(' ', StringComparison.Ordinal));

    private static List<string> Lines(StoredRun run, string node, long time) =>
    [
        .. from image in run.Disks
           where image.Node == node && image.Label is CaptureLabel.Final or CaptureLabel.LeftBehind
           from file in image.Files
           where Places.Of(file.Path) == Place.NodeLog
           from line in new NodeLog(node, file, run.Timeline)
               .Read()
               .Where(line => line.Time >= time - Before && line.Time <= time + After && !IsStackFrame(line.Text))
               .TakeLast(MaxLines)
           select line.Text,
    ];
}
