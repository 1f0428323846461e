using System.Net;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// One node, from outside: its command line, ports, exit code, log and files. An exit or a refused start is evidence,
/// never an exception: only a broken suite throws.
/// </summary>
public interface INode
{
    /// <summary>The node's <c>--raftId</c>: <c>n1</c>, <c>n2</c>, …</summary>
    string Id { get; }

    /// <summary>Where clients speak RESP to it.</summary>
    IPEndPoint Redis { get; }

    /// <summary>Where clients speak DynamoDB to it, if it does.</summary>
    IPEndPoint Dynamo { get; }

    /// <summary>Where clients speak S3 to it, if it does.</summary>
    IPEndPoint S3 { get; }

    /// <summary>Where clients speak SQS to it, if it does.</summary>
    IPEndPoint Sqs { get; }

    /// <summary>Where the suite speaks gRPC to it (EncryptionAdmin, RaftAdmin).</summary>
    IPEndPoint Admin { get; }

    /// <summary>
    /// The gRPC port of each Raft group, the default group first. RaftAdmin speaks for the port's group.
    /// </summary>
    IReadOnlyList<IPEndPoint> GroupAdmins => [Admin];

    /// <summary>Reads what it uses; null if its driver cannot.</summary>
    NodeMeter? Meter => null;

    /// <summary>Whether it runs, or will be started as, the build that an upgrade replaces.</summary>
    bool IsOnPreviousBuild => false;

    /// <summary>
    /// The address under which it is added to the Raft group, valid for all members. Null where the address that any
    /// member has for it will do.
    /// </summary>
    string? MembershipAddress => null;

    /// <summary>The founding members, with the addresses under which this node reaches them.</summary>
    IReadOnlyList<NodePeer> Peers => [];

    NodeState State { get; }

    /// <summary>The latest exit of its process; null if it never exited.</summary>
    NodeExit? LastExit { get; }

    /// <summary>Starts the process and waits until its ports answer, it exits, or <paramref name="limit"/> has passed.</summary>
    Task<NodeStart> StartAsync(TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Starts the stopped node as it should not be started, and ends it as soon as its ports answer or <paramref name="limit"/> has passed. It does not run afterwards.
    /// </summary>
    Task<NodeStart> TryStartAsync(StartChange change, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// From its next start on the stopped node is started with this change; an empty one means as at first. Its KEK
    /// file and its join flags stay.
    /// </summary>
    Task ChangeStartAsync(StartChange change, CancellationToken cancellationToken);

    /// <summary>Removes the stopped node's data and sidecar, as if its disk had been replaced. Its log stays.</summary>
    Task WipeAsync(CancellationToken cancellationToken);

    /// <summary>SIGKILL, also of a paused process; returns when it is gone. Nothing to do if it does not run.</summary>
    Task KillAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Kills the node and takes from its disk everything that it had not flushed. Whether that was really so: a control of the suite's own tells. Only where there is no
    /// <see cref="MachineAbilities.PowerObstacle"/>.
    /// </summary>
    Task<bool> CutPowerAsync(CancellationToken cancellationToken);

    /// <summary>Replaces the stopped node's data and sidecar by those of an image.</summary>
    Task RestoreAsync(DiskImage image, CancellationToken cancellationToken);

    /// <summary>Takes all the space that is left on the node's disk, or gives it back. Only where there is no <see cref="MachineAbilities.PowerObstacle"/>.</summary>
    Task SetDiskFullAsync(bool isFull, CancellationToken cancellationToken);

    /// <summary>
    /// Makes every write to one part of the node's disk fail, or ends that. Returns whether the part exists and writes to
    /// it fail now. Only where there is no <see cref="MachineAbilities.PowerObstacle"/>.
    /// </summary>
    Task<bool> SetWritesFailAsync(Place part, bool fail, CancellationToken cancellationToken) => Task.FromResult(false);

    /// <summary>Lets whoever writes to the node's disk wait for this long, and then go on. Only where there is no <see cref="MachineAbilities.PowerObstacle"/>.</summary>
    /// <remarks>Cancellation ends the stall early.</remarks>
    Task StallDiskAsync(TimeSpan duration, CancellationToken cancellationToken);

    /// <summary>Ends a node that hangs: SIGQUIT, on which Go logs all goroutines and exits, then SIGKILL.</summary>
    Task DumpAndKillAsync(CancellationToken cancellationToken) => KillAsync(cancellationToken);

    /// <summary>SIGTERM, then <see cref="DumpAndKillAsync"/> after <paramref name="grace"/>.</summary>
    Task StopAsync(TimeSpan grace, CancellationToken cancellationToken);

    /// <summary>SIGSTOP.</summary>
    Task PauseAsync(CancellationToken cancellationToken);

    /// <summary>SIGCONT. Nothing to do if it is not paused.</summary>
    Task ResumeAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Sets the wall clock of the node's process, and of nothing else, this far from the machine's. Nothing to do if it does not run; a new process has the machine's time again. Only
    /// where there is no <see cref="MachineAbilities.ClockObstacle"/>.
    /// </summary>
    Task SetClockAsync(TimeSpan offset, CancellationToken cancellationToken);

    /// <summary>Reads back from the running process how far its wall clock is set off. Null if that cannot be told.</summary>
    Task<TimeSpan?> ReadClockOffsetAsync(CancellationToken cancellationToken) => Task.FromResult<TimeSpan?>(null);

    /// <summary>The free bytes on the node's own file system. Null if it has none of its own.</summary>
    Task<long?> ReadFreeSpaceAsync(CancellationToken cancellationToken) => Task.FromResult<long?>(null);

    /// <summary>The files in the node's data directory now, whether it runs or not. Empty if that cannot be told.</summary>
    Task<IReadOnlyList<DataFile>> ListDataFilesAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<DataFile>>([]);

    /// <summary>The bytes of <c>keys.json</c>, or null if there is none.</summary>
    Task<byte[]?> ReadSidecarAsync(CancellationToken cancellationToken);

    /// <summary>Replaces <c>keys.json</c> (mode 0600); null removes it. The node should be stopped.</summary>
    Task WriteSidecarAsync(byte[]? content, CancellationToken cancellationToken);

    /// <summary>Lets others than the node read or write its <c>keys.json</c>, until that is replaced. There must be one.</summary>
    Task SetSidecarModeAsync(UnixFileMode mode, CancellationToken cancellationToken);

    /// <summary>Rebuilds the sidecar of the stopped node from the leader with the node's own offline command. Only where <see cref="NodeAbilities.ResyncsSidecar"/>.</summary>
    Task<CommandResult> ResyncSidecarAsync(CancellationToken cancellationToken);

    /// <summary>
    /// The node's files as they are now. The caller pauses or stops the node if it needs one moment in time. What breaks off or is cancelled leaves nothing behind.
    /// </summary>
    Task<DiskImage> CaptureAsync(string label, CancellationToken cancellationToken);

    /// <summary>Deletes a capture that served only as a backup.</summary>
    Task DiscardCaptureAsync(string label, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>The last lines of its log, oldest first.</summary>
    Task<IReadOnlyList<string>> ReadLogTailAsync(int lines, CancellationToken cancellationToken);
}
