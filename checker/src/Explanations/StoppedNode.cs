using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>What a run has recorded about a node around one of its stops.</summary>
internal sealed class StoppedNode(RunEvidence evidence, Finding stop)
{
    public RunEvidence Evidence => evidence;

    public string Node => stop.Node!;

    public long Time => evidence.TimeOf(stop);

    public List<RunEvent> Events => field ??= [.. evidence.Run.Timeline.Where(entry => entry.Nodes.Contains(Node))];

    /// <summary>The node's own words.</summary>
    public string Error => evidence.Share(() => NodeStops.Of(evidence.Run).ToList())
        .Find(other => other.Node == Node && other.Event.Time == stop.Time)?.Error.Text ?? stop.Message;

    /// <summary>When the process first logged the error. It may exit much later.</summary>
    public Finding FirstReport => evidence.Logs.FindHalts(Node).FirstOrDefault(
        halt => halt.Variant == stop.Variant && halt.Time >= LastStart && halt.Time <= Time, stop);

    /// <summary>Its events from the stop until the suite changed or replaced its files.</summary>
    public List<RunEvent> UntilRepair => field ??=
    [
        .. Events.Where(entry => entry.Time > Time).TakeWhile(entry => entry.Kind != RunEventKind.Tampered
            && entry.Name is not (RunNote.SidecarRebuilt or StartReason.SpoiltDisk)
            && entry is not { Name: StartReason.Newcomer, Data: NodeStarted { Result: StartResult.Ready } }),
    ];

    /// <summary>The start after which it ran on the same files and did not stop again; null if none did.</summary>
    public RunEvent? Recovery => UntilRepair.Find(entry => entry.Data is NodeStarted { Result: StartResult.Ready }
        && !evidence.Stops.Exists(other => other.Node == Node && other.Time > entry.Time
            && (other.Variant == stop.Variant || other.Time < entry.Time + NodeOutages.ReplayTime)));

    public RaftGroups Groups => evidence.Share(() => new RaftGroups(evidence.Run));

    private long LastStart =>
        Events.FindLast(entry => entry.Time < Time && entry.Data is NodeStarted { Result: StartResult.Ready })?.Time
            ?? 0;

    /// <summary>Its first capture after the stop and before a repair, among the disks of one Raft group.</summary>
    public DiskImage? FindDisk(RunRecord group) => UntilRepair
        .Where(entry => entry.Kind == RunEventKind.Capture)
        .SelectMany(capture => group.Disks.Where(image => image.Node == Node && image.Label == capture.Name))
        .FirstOrDefault();
}
