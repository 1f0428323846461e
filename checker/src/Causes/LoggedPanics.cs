using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// Finds the panics that only a node's log or replies show: those that it recovered from, and those while the suite
/// was stopping it. The timeline records no exit for either.
/// </summary>
internal static class LoggedPanics
{
    /// <summary>
    /// Reports each distinct panic once per node, unless a disk fault or full disk may have caused it.
    /// </summary>
    public static IEnumerable<Finding> Find(RunRecord run, ImmutableArray<NodeStop> stops)
    {
        if (run.Timeline.Any(happened => happened.Data is StoreFull))
            return [];
        var logs = new NodeLogs(run);
        var panics =
            from node in run.Disks.Select(image => image.Node).Distinct(StringComparer.Ordinal)
            from report in logs.Reports(node).Concat(logs.Read(node, RecoveredPanics.Parse))
            let error = report.Error
            where error.IsRecovered || (error is { IsCrash: true, IsRace: false } && !IsRecorded(stops, node, error))
            where !HadDiskFault(run, node, report.Place.Time ?? 0, error)
            select report.Place with
            {
                Kind = error.IsRecovered ? RunKinds.PanicRecovered : RunKinds.Died,
                Message = $"The log of {node} shows a {(error.IsRecovered ? "recovered panic" : "crash")}: {error.ShortText}",
                Variant = error.Signature,
                Frames = error.Frames,
            };
        var logged = panics.ToList();
        var replied = FindInReplies(run).Where(reply => !logged.Exists(panic =>
            panic.Kind == reply.Kind && panic.Variant!.Contains(reply.Variant!, StringComparison.Ordinal)));
        return logged.Concat(replied).DistinctBy(panic => (panic.Node, panic.Kind, panic.Variant));
    }

    /// <summary>
    /// Finds panics quoted in replies to clients and admin calls. The findings cite no operation, so that a known issue
    /// about the failed request cannot hide the panic. Panics during a disk fault on any node are ignored, because
    /// nodes forward requests.
    /// </summary>
    private static IEnumerable<Finding> FindInReplies(RunRecord run)
    {
        var ofClients = run.History.Where(reply => reply.Error is not null)
            .Select(reply => (reply.Node, reply.Time, Call: $"{reply.Function} #{reply.Index}", Text: reply.Error));
        var ofAdmins = run.Timeline.Select(reply =>
            (Node: reply.Nodes.FirstOrDefault(), reply.Time, Call: reply.Name, Text: ReadAdminError(reply.Data)));
        return
            from reply in ofClients.Concat(ofAdmins)
            let text = reply.Text ?? ""
            let value = PanicText.Find(text)
            where value is not null
            let error = new NodeError(text, FatalReports.Summarize(value)) { IsRecovered = true }
            where !run.Nodes.Any(node => HadDiskFault(run, node, reply.Time, error))
            select new Finding(RunKinds.PanicRecovered, $"The reply to {reply.Call} shows a panic: {error.ShortText}")
            {
                Node = reply.Node,
                Time = reply.Time,
                Variant = error.Signature,
            };
    }

    private static string? ReadAdminError(EventData? data) => data switch
    {
        RolloutAttempted attempt => attempt.Message,
        AdminReplied reply => reply.Message,
        ProbeAnswered { Result: ProbeResult.Refused, ExitCode: null } probe => probe.Answer,
        _ => null,
    };

    /// <summary>
    /// Checks whether the timeline already records this crash, either for this node or as an unprovoked stop of any
    /// node. If the recorded stack was cut off before the node's own frames, the messages are compared.
    /// </summary>
    private static bool IsRecorded(ImmutableArray<NodeStop> stops, string node, NodeError crash) => stops.Any(stop =>
        (stop.Node == node || stop.Kind == NodeStopKind.Unprovoked)
        && (stop.Error.Signature == crash.Signature || (stop.Error.Frames.IsEmpty && stop.Error.Text == crash.Text)));

    /// <summary>
    /// Checks whether a disk fault may have been active at a panic. A crash has no timestamp, so the interval from the
    /// preceding log line to the node's next start is used.
    /// </summary>
    private static bool HadDiskFault(RunRecord run, string node, long logged, NodeError error)
    {
        var (earliest, latest) = (logged - CauseFinder.LogPrecision, logged + CauseFinder.LogPrecision);
        if (Array.Exists([earliest, logged, latest], time => NodeStops.HasSpoiltDisk(run, node, time)))
            return true;
        var until = error.IsRecovered ? latest : run.Timeline.FirstOrDefault(happened =>
            happened.Kind == RunEventKind.NodeStart && happened.Time > latest && happened.Nodes.Contains(node))?.Time;
        return Period.Faults(run.Timeline).Any(fault =>
            fault.Name is "disk-full" or "write-error" && fault.Nodes.Contains(node)
            && fault.Begin <= (until ?? long.MaxValue) && (fault.End ?? long.MaxValue) >= earliest);
    }
}
