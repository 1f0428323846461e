using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats one failure cause for a run's console summary, at three levels of detail.</summary>
/// <param name="label">The prefix of the first line.</param>
internal sealed partial class CauseDigest(StoredRun run, Cause cause, string label)
{
    private const int MaxNames = 4;
    private const int MaxCalls = 4;

    private readonly List<ProvingCall> _calls = ProvingCall.All(run.History, cause.First);

    public List<string> Headline() => Wrap(label, Title, 1);

    /// <summary>Formats the cause's title, location, preceding event and evidence.</summary>
    public List<string> Brief() => [.. Wrap(label, Title, 2), .. Circumstances(1), .. Proof(3)];

    public List<string> Full() =>
    [
        .. Wrap(label, Title, 2),
        .. Field("expected", cause.Expected, 2),
        .. Circumstances(2),
        .. Proof(4),
        .. ListCalls(),
        .. Field("stack", string.Join(" < ", cause.First.Frames), 1),
        .. cause.Stacks.Take(2)
            .SelectMany(stack => Field("stack", $"{stack.Title}: {string.Join(" < ", stack.Frames)}", 2)),
        .. Field("serving", string.Join("; ", cause.InFlight), 1),
        .. Field("led to", string.Join(", ", cause.Consequences), 1),
    ];

    private string Title => cause.Known is { } known
        ? $"[known issue {IssueReference.Parse(known, run.KnownIssues).Id}] {cause.What}"
        : cause.What;

    public static string? List(string noun, ImmutableArray<string> names) => names.Length switch
    {
        0 => null,
        1 => $"{noun} {names[0]}",
        <= MaxNames => $"{noun}s {string.Join(", ", names)}",
        _ => $"{noun}s {string.Join(", ", names.Take(MaxNames - 1))} and {names.Length - MaxNames + 1} more",
    };

    private IEnumerable<string> ListCalls()
    {
        var stale = StaleReadProof.Find(run.History, cause.First)?.Read;
        return ProvingCall.Choose(run.History, cause.First, MaxCalls).SelectMany((call, number) =>
            Field(number == 0 ? "history" : "", call == stale ? $"{call.Line}  <- stale" : call.Line, 1));
    }

    private List<string> Circumstances(int maxLines)
    {
        if (cause.First.Capture is CaptureLabel.Exports or CaptureLabel.Printed)
        {
            var programs = run.Plan.Steps.OfType<ProgramStep>().Where(step => cause.Nodes.Contains(step.Id))
                .Select(step => $"what {step.Program} exported in step {step.Id}");
            return Field("where", string.Join("; ", programs), maxLines);
        }

        var callers = _calls.Select(call => call.Node).OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
        string?[] where =
        [
            List("node", cause.Nodes) ?? List("requests to node", [.. callers]),
            List("key", cause.Keys),
            cause.Violations > 0 ? TextLayout.Count(cause.Violations, "violation") : null,
            cause.Time is { } time ? string.Create(CultureInfo.InvariantCulture, $"first at {time / 1e9:0.0} s") : null,
        ];
        return
        [
            .. Field("where", string.Join("; ", where.OfType<string>()), 1),
            .. Field("after", cause.First.IsDoubt ? cause.After : cause.After ?? DescribeEarlierEvents(), maxLines),
            .. Field("new", cause.NotAccepted.IsEmpty ? null : $"{string.Join(", ", cause.NotAccepted)}, which the known issue does not list", 1),
        ];
    }

    /// <summary>
    /// Describes the faults and steps that may have preceded the cause. Disk findings have no time, so all events
    /// before the capture count.
    /// </summary>
    private string DescribeEarlierEvents()
    {
        if (cause.Time is not null)
            return "no fault or rollout step had begun";
        var earlier = run.Timeline
            .TakeWhile(happened => happened.Kind != RunEventKind.Capture || happened.Name != cause.First.Capture)
            .ToList();
        var faults = earlier.Where(happened => happened.Kind == RunEventKind.FaultBegin)
            .Reverse()
            .Select(fault => $"{fault.Name} {EventText.Nodes(fault)}".TrimEnd())
            .Distinct(StringComparer.Ordinal)
            .ToImmutableArray();
        var step = earlier.FindLast(happened => happened.Data is RolloutEnded { Result: RolloutResult.Done });
        return $"(time unknown) {List("fault", faults) ?? "no fault"}; {(step is null ? "no completed rollout step" : $"the rollout up to {step.Name}")}";
    }

    private List<string> Proof(int maxLines)
    {
        var finding = cause.First;
        var proof = cause.Proof ?? finding.Message;
        return [.. Field(finding.IsDoubt ? "detail" : "proof", proof, maxLines), .. Field("file", Locate(finding), 1)];
    }

    /// <summary>Returns a finding's file, relative to its run, and its offset; null if it has no file.</summary>
    public static string? Locate(Finding finding) => finding.File is null
        ? null
        : $"{Folder(finding)}{finding.File}{(finding.Offset is { } offset ? $", offset {offset}" : "")}";

    /// <summary>Returns the run-relative folder of a finding's disk image.</summary>
    private static string Folder(Finding finding) => finding.Capture switch
    {
        null or CaptureLabel.LeftBehind => $"nodes/{finding.Node}/",
        CaptureLabel.Printed or CaptureLabel.Replies => "",
        _ => $"captures/{finding.Capture}/{finding.Node}/",
    };

    private List<string> Field(string name, string? text, int maxLines) =>
        string.IsNullOrEmpty(text) ? [] : Wrap($"  {(name.Length == 0 ? "" : $"{name}:"),-10}", text, maxLines);

    private List<string> Wrap(string prefix, string text, int maxLines) =>
        TextLayout.Wrap(prefix, Canary().Replace(RunPaths.Strip(text, run.Folder), "${start}…"), maxLines);

    /// <summary>Matches canary values, to abbreviate them to a distinguishing prefix.</summary>
    [GeneratedRegex("(?<start>CNRY[A-Za-z0-9_-]{6})[A-Za-z0-9_-]{20,}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Canary();
}
