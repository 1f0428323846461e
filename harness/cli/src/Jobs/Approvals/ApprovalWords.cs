using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Jobs.Approvals;

/// <summary>Puts an approval's direction, subject and items into plain words.</summary>
internal static class ApprovalWords
{
    /// <summary>What each field of a life's outcome is about.</summary>
    private static readonly Dictionary<string, string> Fields = new(StringComparer.Ordinal)
    {
        [LifeOutcome.Keys] = "the sidecar",
        [LifeOutcome.Registry] = "the writer registry",
        [LifeOutcome.Rows] = "the stored rows",
        [LifeOutcome.Entries] = "the Raft log",
        [LifeOutcome.Header] = "the snapshot's header",
        [LifeOutcome.Report] = "what the status calls report",
        [LifeOutcome.Leftovers] = "the files that a failed start leaves",
        [LifeOutcome.Answer] = "the call's reply",
        [LifeOutcome.Reads] = "what reads return",
    };

    public static string Summarize(ApprovalLine line, TwinDifference? seen)
    {
        var subject = NameSubject(line);
        var where = line.Items switch
        {
            _ when line.Protocol is not null => "",
            [var only] => $", {Explain(line, only)}",
            var items => $", in {items.Length} cases",
        };
        var summary = line.Direction switch
        {
            Direction.Looser => $"A guard is gone: {subject} is now accepted{where}.",
            Direction.Stricter => $"A new refusal: {subject} is now refused{where}.",
            Direction.Halts => $"A node now exits or stalls at {subject}{where}.",
            Direction.Reworded =>
                $"An error message changes: {Explain(line, line.Items[0])}. The input is refused before and after.",
            _ when FindCall(line) is { } call =>
                $"The reply of {call} changes: {string.Join("; ", line.Items.Select(item => Explain(line, item)))}.",
            _ when line.Protocol is not null => $"The result of {subject} changes.",
            _ when FindField(line.Items[0]) is { } field =>
                $"A change in {field}{(line.Subject is "" ? "" : $", after {subject}")}.",
            _ => $"The outcome of {subject} changes{where}.",
        };
        return line.IsRejected ? $"{NameJudge(line, seen)}: {summary}" : summary;
    }

    /// <summary>Says what each build does in the example. Without a comparison, only the line can tell.</summary>
    public static (string Before, string Now) Contrast(ApprovalLine line, TwinDifference? seen)
    {
        var (before, now) = line.Direction switch
        {
            Direction.Looser => ("refused", "accepted"),
            Direction.Stricter => ("accepted", "refused"),
            Direction.Reworded => ("refused", "refused"),
            _ => ("", ""),
        };
        if (seen is { IsOfLife: true })
            return (Quote(before, Complete(seen.Baseline)), Quote(now, Complete(seen.Candidate)));
        if (seen is not null)
            return (Quote(before, seen.Baseline), Quote(now, seen.Candidate));
        return line.Direction switch
        {
            Direction.Reworded when line.Items[0].Split(" -> ", 2) is [var old, var words] =>
                ($"refused, with the words {old}", $"refused, with the words {words}"),
            Direction.Changed => ("not recorded", Explain(line, line.Items[0])),
            Direction.Halts => ("the node goes on", "the node exits or stalls"),
            _ => (before, now),
        };
    }

    /// <summary>Answers whether the change weakens a guard, as far as the suite can tell.</summary>
    public static string Assess(List<ApprovalLine> lines, TwinDifference? seen)
    {
        var answer = lines[0].Direction switch
        {
            Direction.Looser => "YES. The node accepts what it refused.",
            Direction.Stricter => "No. The node refuses more than it did.",
            Direction.Halts => "No, but the node stops serving where it did not.",
            Direction.Reworded =>
                "No, unless the new words come from another check: then the old check may be gone.",
            _ when (lines[0].Protocol ?? FindCall(lines[0])) is not null =>
                "No. The node accepts and refuses the same requests.",
            _ when FindField(lines[0].Items[0]) is not null =>
                "No, if Now is as safe as Before. The node accepts and refuses the same requests.",
            _ => "Probably not: nothing that the node refused is now accepted. But compare Before and Now.",
        };
        return lines[0].IsRejected
            ? $"{answer} But the new reply is wrong: {seen?.Wrong ?? "the model rejects it."}"
            : answer;
    }

    /// <summary>Spells out one item: a phase with its inputs, a changed fact, or a part of a reply.</summary>
    public static string Explain(ApprovalLine line, string item)
    {
        if ((line.Protocol ?? FindCall(line)) is not null || line.Direction == Direction.Reworded)
            return item.Replace(" -> ", " becomes ", StringComparison.Ordinal);
        if (FindField(item) is { } field)
            return $"in {field}: {item.Split(' ', 2)[1]}";
        return InputText.Describe(item);
    }

    /// <summary>Returns the admin call whose fields a line names; null for any other line.</summary>
    public static string? FindCall(ApprovalLine line) =>
        line.Direction == Direction.Changed && line.Subject.Split(' ') is [RequestTable.Admin, var call] ? call : null;

    private static string NameJudge(ApprovalLine line, TwinDifference? seen) => line.Subject.Split(' ')[0] switch
    {
        _ when seen?.Wrong?.StartsWith("redis-server", StringComparison.Ordinal) == true => "WRONG by redis-server",
        _ when seen?.Wrong == TwinDifference.OtherValues => "WRONG by the stored values",
        _ when seen?.Wrong?.Contains(" model ", StringComparison.Ordinal) == false => "WRONG",
        RequestTable.Admin => "WRONG",
        "redis" => "WRONG by the Redis model",
        "dynamodb" => "WRONG by the DynamoDB model",
        var protocol => $"WRONG by the {protocol.ToUpperInvariant()} model",
    };

    private static string NameSubject(ApprovalLine line) => line.Subject switch
    {
        "start" => "the node's start",
        "read" => "a read",
        var subject when line.Protocol is null =>
            $"\"{LifeSteps.All.FirstOrDefault(step => step.Name == subject)?.Meaning ?? subject}\"",
        var subject => $"the request {subject.Replace(TwinDifference.Rejected, "", StringComparison.Ordinal)}",
    };

    /// <summary>Returns null if the item is an input, and not a fact.</summary>
    private static string? FindField(string item) =>
        item.Split(' ') is ([_, "gains" or "loses", _, ..] or [_, _, "higher" or "lower"]) and [var field, ..]
            ? Fields.GetValueOrDefault(field)
            : null;

    /// <summary>Marks where an error was shortened, and spells out the replies to two calls at once.</summary>
    private static string Complete(string text) => (ErrorSignature.MayBeCut(text) ? $"{text} …" : text)
        .Replace("; the call: ", "; the reply to the first call: ", StringComparison.Ordinal)
        .Replace("; the second: ", "; the reply to the second call: ", StringComparison.Ordinal);

    private static string Quote(string outcome, string text) => text.Split(": ", 2) switch
    {
        [var field, "(absent)"] when Fields.TryGetValue(field, out var words) => $"in {words}: nothing of this kind",
        ["stalls", var how] => $"{(outcome is "accepted" ? "not refused, but " : "")}the cluster stalls: {how}",
        [var field, var fact] when outcome is "" && Fields.TryGetValue(field, out var words) => $"in {words}: {fact}",
        [LifeOutcome.Runs] => $"{(outcome is "" ? "" : $"{outcome}: ")}the node runs and serves",
        ["exits", var error] => $"{(outcome is "" ? "" : $"{outcome}: ")}the node exits with \"{error}\"",
        _ => outcome is "" || outcome == text ? text : $"{outcome}: {text}",
    };
}
