using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>One cause: expected, seen, proof, what happened before, what the nodes said.</summary>
internal static class CauseChapter
{
    private const int EventsBefore = 10;

    public static void Append(StringBuilder text, StoredRun run, Cause cause, bool isOnly)
    {
        if (!isOnly)
            text.AppendLine().AppendLine(CultureInfo.InvariantCulture, $"## {BugReport.Sentence(cause.What)}");
        text.AppendLine();
        if (cause.Expected is { } expected)
            text.AppendLine(CultureInfo.InvariantCulture, $"**Expected:** {Markdown.Text(expected)}.").AppendLine();
        text.AppendLine(CultureInfo.InvariantCulture, $"**Seen:** {Markdown.Text(cause.First.Message)}").AppendLine();
        if (!cause.First.Frames.IsEmpty)
            text.AppendLine(Markdown.Block(cause.First.Frames)).AppendLine();
        AppendList(text, "Requests in flight", cause.InFlight);
        AppendList(text, "What followed", cause.Consequences);
        if (cause.Signature is { } signature)
            text.AppendLine(CultureInfo.InvariantCulture, $"**Signature:** {Markdown.Code(signature)}").AppendLine();
        if (cause.Findings > 1)
            text.AppendLine(CultureInfo.InvariantCulture, $"{cause.Findings} findings have this cause{Among(cause)}.").AppendLine();
        AppendProof(text, run, cause.First);
        if (cause.Time is { } time)
        {
            AppendBefore(text, run, time);
            NodeLogExcerpt.Append(text, run, cause, time);
        }
    }

    private static void AppendList(StringBuilder text, string title, ImmutableArray<string> items)
    {
        if (!items.IsEmpty)
            text.AppendLine(CultureInfo.InvariantCulture, $"**{title}:** {Markdown.Text(string.Join("; ", items))}.").AppendLine();
    }

    private static string Among(Cause cause) => (cause.Keys.Length, cause.Nodes.Length) switch
    {
        ( > 1, _) => string.Create(CultureInfo.InvariantCulture, $", on {cause.Keys.Length} keys"),
        (_, > 1) => $", on {string.Join(", ", cause.Nodes)}",
        _ => "",
    };

    private static void AppendProof(StringBuilder text, StoredRun run, Finding finding)
    {
        if (finding.File is { } file)
            text.AppendLine(CultureInfo.InvariantCulture, $"Where: {Markdown.Code(file)} of {finding.Node}{(finding.Offset is { } offset ? $", offset {offset}" : "")} (capture {Markdown.Code(finding.Capture)}).").AppendLine();
        var calls = finding.Operations.Select(index => ProvingCall.Of(run.History, index)).OfType<ProvingCall>().Distinct().OrderBy(call => call.Begin).ToList();
        if (calls.Count == 0)
            return;
        text.AppendLine("| from | to | client | node | operation | outcome |").AppendLine("|---|---|---|---|---|---|");
        foreach (var call in calls)
            text.AppendLine(call.Row);
        text.AppendLine();
    }

    private static bool IsAction(RunEvent happened) => happened.Kind
        is RunEventKind.FaultBegin or RunEventKind.FaultEnd or RunEventKind.RolloutBegin or RunEventKind.RolloutEnd
        or RunEventKind.NodeStart
        or RunEventKind.NodeExit or RunEventKind.Tampered or RunEventKind.ForbiddenCall or RunEventKind.Healed or RunEventKind.FinalReads;

    private static void AppendBefore(StringBuilder text, StoredRun run, long time)
    {
        var before = run.Timeline.Where(happened => happened.Time <= time && IsAction(happened)).TakeLast(EventsBefore).ToList();
        if (before.Count == 0)
            return;
        text.AppendLine("What was done to the cluster before:").AppendLine();
        foreach (var happened in before)
            text.AppendLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"- {happened.Time / 1e9:0.00} s: {happened.Kind} {Markdown.Text(happened.Name)} {EventText.Nodes(happened)}")
                    .TrimEnd());
        text.AppendLine();
    }
}
