namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The names of notes on the timeline (<see cref="RunEventKind.Note"/>) that reports and checkers know.</summary>
public static class RunNote
{
    /// <summary>The detail is the commit of the node under test.</summary>
    public const string Commit = "commit";

    /// <summary>The node under test; the detail is its program or image.</summary>
    public const string Node = "node";

    /// <summary>Everything that the cluster consists of is there; its nodes are started next.</summary>
    public const string ClusterMade = "cluster-made";

    /// <summary>Somebody has set the clock of the machine that the run is on; the detail says by how much.</summary>
    public const string ClockSet = "clock-set";

    /// <summary>A person stopped the run before its plan was done.</summary>
    public const string CutShort = "cut-short";

    /// <summary>A person gave the run up before its disks were captured; the detail says what it was doing.</summary>
    public const string Abandoned = "abandoned";

    /// <summary>The nodes have stopped, and their disks are captured next.</summary>
    public const string CaptureBegins = "capture-begins";

    /// <summary>Once everything was healed too few nodes ran to agree on anything; the detail says how many.</summary>
    public const string NoMajority = "no-majority";

    /// <summary>Healing could not start a node and nothing else will, so it was not waited for any longer.</summary>
    public const string StillDown = "still-down";

    /// <summary>A node that runs was still behind its leader when it was stopped.</summary>
    public const string NotCaughtUp = "not-caught-up";

    /// <summary>These nodes stand in the writer registry in their present epoch, for every key that is in use; the detail says how long that was waited for.</summary>
    public const string WritersRegistered = "writers-registered";

    /// <summary>A node that runs did not come to stand there while it was waited for.</summary>
    public const string NotRegistered = "not-registered";

    /// <summary>The build's admin replies lack the writer registry, so only the disks show it.</summary>
    internal const string RegistryNotReported = "registry-not-reported";

    /// <summary>A fault of the plan that this cluster does not allow; the detail is <c>STEP KIND: reason</c>.</summary>
    public const string FaultUnavailable = "fault-unavailable";

    /// <summary>A workload of the plan that the nodes do not speak; the detail is <c>WORKLOAD: reason</c>.</summary>
    public const string WorkloadSkipped = "workload-skipped";

    /// <summary>A fault that began and found nothing to hurt; the detail is <c>STEP-OR-NODE KIND: reason</c>.</summary>
    public const string FaultWithoutEffect = "fault-without-effect";

    /// <summary>A fault of the plan whose turn never came; the detail is <c>STEP KIND: reason</c>.</summary>
    public const string FaultDropped = "fault-dropped";

    /// <summary>A node that refused to start has changed its sidecar all the same.</summary>
    public const string ChangedByRefusal = "changed-by-refusal";

    /// <summary>The suite took a node's sidecar away; the detail is what <see cref="NotedSidecar"/> says of it.</summary>
    public const string SidecarLost = "sidecar-lost";

    /// <summary>The sidecar with which a node starts again that had lost its own, mostly made anew from its leader; the detail is what <see cref="NotedSidecar"/> says of it.</summary>
    public const string SidecarRebuilt = "sidecar-rebuilt";

    /// <summary>A node that had missed too much was brought forward by another's snapshot; the detail says from where to where.</summary>
    public const string SnapshotInstalled = "snapshot-installed";

    /// <summary>A capture of the plan for which no node was down; the detail is <c>LABEL: reason</c>.</summary>
    public const string CaptureSkipped = "capture-skipped";

    /// <summary>A capture during a fault that could not be made, or not before the fault was to end; the detail is <c>LABEL: reason</c>.</summary>
    public const string CaptureGivenUp = "capture-given-up";

    /// <summary>Something that a capture during a fault lacks; the detail is <c>LABEL: what and why</c>.</summary>
    public const string CaptureIncomplete = "capture-incomplete";

    /// <summary>A node that has no command which rebuilds its sidecar got back the copy that was taken before.</summary>
    public const string SidecarPutBack = "sidecar-put-back";
}
