using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The events, errors and disk captures related to one crash or refusal of a node.</summary>
internal sealed class StoppedNode(RunEvidence evidence, Finding stop)
{
    public string Node => stop.Node!;

    public long Time => evidence.TimeOf(stop);

    /// <summary>When the process ended, which may be long before its exit was recorded.</summary>
    public long EndedAt => Events.Find(entry => entry.Time == Time)?.Data is NodeExited { SecondsAgo: > 0 } exit
        ? Math.Max(LastStart, Time - (exit.SecondsAgo * 1_000_000_000L))
        : Time;

    public List<RunEvent> Events => field ??= [.. evidence.Run.Timeline.Where(entry => entry.Nodes.Contains(Node))];

    /// <summary>The error text that the node printed, or else the finding's message.</summary>
    public string Error => evidence.GetOrCreate(() => NodeStops.Of(evidence.Run).ToList())
        .Find(other => other.Node == Node && other.Event.Time == stop.Time)?.Error.Text ?? stop.Message;

    /// <summary>The first log report of the error, which may be long before the process exited.</summary>
    public Finding FirstReport => evidence.Logs.FindHalts(Node).FirstOrDefault(
        halt => halt.Variant == stop.Variant && halt.Time >= LastStart && halt.Time <= Time, stop);

    /// <summary>The node's events from the stop until the suite changed or replaced its files.</summary>
    public List<RunEvent> UntilRepair => field ??=
    [
        .. Events.Where(entry => entry.Time > Time).TakeWhile(entry => entry.Kind != RunEventKind.Tampered
            && entry.Name is not (RunNote.SidecarRebuilt or StartReason.SpoiltDisk)
            && entry is not { Name: StartReason.Newcomer, Data: NodeStarted { Result: StartResult.Ready } }),
    ];

    /// <summary>The first restart on unchanged files after which the failure did not recur, or null.</summary>
    public RunEvent? Recovery => UntilRepair.Find(entry => entry.Data is NodeStarted { Result: StartResult.Ready }
        && !evidence.Stops.Exists(other => other.Node == Node && other.Time > entry.Time
            && (other.Variant == stop.Variant || other.Time < entry.Time + NodeOutages.ReplayTime)));

    public RaftGroups Groups => evidence.GetOrCreate(() => new RaftGroups(evidence.Run));

    private long LastStart =>
        Events.FindLast(entry => entry.Time < Time && entry.Data is NodeStarted { Result: StartResult.Ready })?.Time
            ?? 0;

    /// <summary>
    /// Returns the node's first disk capture for a Raft group between the stop and any repair, or null.
    /// </summary>
    public DiskImage? FindDisk(RunRecord group) => UntilRepair
        .Where(entry => entry.Kind == RunEventKind.Capture)
        .SelectMany(capture => group.Disks.Where(image => image.Node == Node && image.Label == capture.Name))
        .FirstOrDefault();
}
