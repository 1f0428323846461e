using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>Adds the admin calls around a node's failure to a bug report.</summary>
internal static class AdminCallExcerpt
{
    private const long Before = 10_000_000_000;

    /// <summary>
    /// The window after the failure, in nanoseconds. Calls are timestamped at their response, which may follow the halt
    /// that they caused.
    /// </summary>
    private const long After = 2_000_000_000;

    private const int MaxOnEachSide = 3;
    private const int MaxWidth = 300;

    public static void Append(StringBuilder text, StoredRun run, Cause cause)
    {
        if (cause.Time is not { } time || cause.Signature?.StartsWith(Cause.NodeDown, StringComparison.Ordinal) != true)
            return;
        var calls = run.Timeline
            .Where(entry => IsCall(entry) && entry.Time >= time - Before && entry.Time <= time + After)
            .ToLookup(call => call.Time <= time);
        if (calls.Count == 0)
            return;
        string[] rows =
        [
            "| answered | node | call | reply |\n|---|---|---|---|",
            .. calls[true].TakeLast(MaxOnEachSide).Select(Format),
            $"| {Seconds(time)} | {Escape(cause.First.Node)} | **the node went down** | |",
            .. calls[false].Take(MaxOnEachSide).Select(Format),
        ];
        text.Paragraph("The admin calls at that time:").Paragraph(string.Join('\n', rows));

        string Format(RunEvent call) => $"| {Seconds(call.Time)} | {Escape(string.Join(", ", call.Nodes))} "
            + $"| {Escape(call.Name)} | {Escape(call.Detail)} |";

        string Escape(string? cell) =>
            Markdown.Text(TextLayout.Shorten(RunPaths.Strip(cell ?? "", run.Folder), MaxWidth));
    }

    /// <summary>
    /// Checks whether an event records an admin call, including the notes that admin faults write for permitted calls.
    /// </summary>
    private static bool IsCall(RunEvent entry) =>
        entry.Kind is RunEventKind.ForbiddenCall or RunEventKind.RolloutAttempt
        || (entry.Kind == RunEventKind.Note && entry.Name.StartsWith("admin-", StringComparison.Ordinal));

    private static string Seconds(long time) => string.Create(CultureInfo.InvariantCulture, $"{time / 1e9:0.000} s");
}
