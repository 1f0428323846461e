namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// The names of the timeline notes (<see cref="RunEventKind.Note"/>) that reports and checkers recognize.
/// </summary>
internal static class RunNote
{
    /// <summary>The note that records the source commit of the node under test.</summary>
    public const string Commit = "commit";

    /// <summary>The note that records the binary or image under test.</summary>
    public const string Node = "node";

    /// <summary>The cluster's resources have been created, and its nodes are about to start.</summary>
    public const string ClusterMade = "cluster-made";

    /// <summary>The host's clock was changed during the run. The detail gives the amount.</summary>
    public const string ClockSet = "clock-set";

    /// <summary>A person stopped the run before its plan was done.</summary>
    public const string CutShort = "cut-short";

    /// <summary>
    /// The user aborted the run before its disks were captured. The detail names the activity in progress.
    /// </summary>
    public const string Abandoned = "abandoned";

    /// <summary>The nodes have stopped, and their disks are captured next.</summary>
    public const string CaptureBegins = "capture-begins";

    /// <summary>Fewer than a majority of nodes were running after healing. The detail gives the count.</summary>
    public const string NoMajority = "no-majority";

    /// <summary>A node could not be restarted during healing, so the suite stopped waiting for it.</summary>
    public const string StillDown = "still-down";

    /// <summary>A running node still lagged behind its leader when the suite stopped it.</summary>
    public const string NotCaughtUp = "not-caught-up";

    /// <summary>
    /// The event's nodes are registered as writers with their current epoch under every key in use. The detail gives
    /// the wait time.
    /// </summary>
    public const string WritersRegistered = "writers-registered";

    /// <summary>A running node did not appear in the writer registry before the wait timed out.</summary>
    public const string NotRegistered = "not-registered";

    /// <summary>The build's admin replies lack the writer registry, so only the disks show it.</summary>
    internal const string RegistryNotReported = "registry-not-reported";

    /// <summary>A planned fault cannot be injected on this cluster. The detail is <c>STEP KIND: reason</c>.</summary>
    public const string FaultUnavailable = "fault-unavailable";

    /// <summary>
    /// A planned workload was skipped because the nodes do not support it. The detail is <c>WORKLOAD: reason</c>.
    /// </summary>
    public const string WorkloadSkipped = "workload-skipped";

    /// <summary>A fault began but found no target to affect. The detail is <c>STEP-OR-NODE KIND: reason</c>.</summary>
    public const string FaultWithoutEffect = "fault-without-effect";

    /// <summary>A planned fault was never reached. The detail is <c>STEP KIND: reason</c>.</summary>
    public const string FaultDropped = "fault-dropped";

    /// <summary>A node modified its sidecar although it refused to start.</summary>
    public const string ChangedByRefusal = "changed-by-refusal";

    /// <summary>The suite removed a node's sidecar. The detail is in <see cref="NotedSidecar"/>'s format.</summary>
    public const string SidecarLost = "sidecar-lost";

    /// <summary>
    /// A node that lost its sidecar restarts with a replacement, usually rebuilt from its leader. The detail is in
    /// <see cref="NotedSidecar"/>'s format.
    /// </summary>
    public const string SidecarRebuilt = "sidecar-rebuilt";

    /// <summary>A lagging node caught up by installing a snapshot. The detail gives the old and new indexes.</summary>
    public const string SnapshotInstalled = "snapshot-installed";

    /// <summary>
    /// A planned disk capture was skipped because no node was down. The detail is <c>LABEL: reason</c>.
    /// </summary>
    public const string CaptureSkipped = "capture-skipped";

    /// <summary>
    /// A disk capture during a fault failed, or did not finish before the fault's end. The detail is <c>LABEL:
    /// reason</c>.
    /// </summary>
    public const string CaptureGivenUp = "capture-given-up";

    /// <summary>
    /// A disk capture during a fault is missing some files. The detail is <c>LABEL: what and why</c>.
    /// </summary>
    public const string CaptureIncomplete = "capture-incomplete";

    /// <summary>
    /// The suite restored a saved copy of a node's sidecar, because the build has no command to rebuild it.
    /// </summary>
    public const string SidecarPutBack = "sidecar-put-back";
}
