using System.Net;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Controls and observes one node as a black box. Exits and refused starts are returned as results; only failures of
/// the suite throw.
/// </summary>
internal interface INode
{
    /// <summary>The node's <c>--raftId</c>: <c>n1</c>, <c>n2</c>, …</summary>
    string Id { get; }

    IPEndPoint Redis { get; }

    /// <summary>The DynamoDB endpoint for clients, if the node serves that protocol.</summary>
    IPEndPoint Dynamo { get; }

    /// <summary>The S3 endpoint for clients, if the node serves that protocol.</summary>
    IPEndPoint S3 { get; }

    /// <summary>The SQS endpoint for clients, if the node serves that protocol.</summary>
    IPEndPoint Sqs { get; }

    /// <summary>The gRPC endpoint for EncryptionAdmin and RaftAdmin.</summary>
    IPEndPoint Admin { get; }

    /// <summary>
    /// The gRPC endpoint of each Raft group, default group first. RaftAdmin calls apply to the endpoint's group.
    /// </summary>
    IReadOnlyList<IPEndPoint> GroupAdmins => [Admin];

    /// <summary>The reader of the node's resource usage; null if the driver has none.</summary>
    NodeMeter? Meter => null;

    /// <summary>Whether the node runs, or will next start with, the pre-upgrade build.</summary>
    bool IsOnPreviousBuild => false;

    /// <summary>
    /// The address with which the node is added to the Raft group, reachable by all members. Null if any member's
    /// address for the node can be used.
    /// </summary>
    string? MembershipAddress => null;

    /// <summary>The founding members, with the addresses under which this node reaches them.</summary>
    IReadOnlyList<NodePeer> Peers => [];

    NodeState State { get; }

    /// <summary>The most recent exit of the node's process; null if it never exited.</summary>
    NodeExit? LastExit { get; }

    /// <summary>Has a function called at each start. What it returns is called as that process is reaped.</summary>
    void OnStart(Func<Action<NodeExit>> started)
    {
    }

    /// <summary>Starts the process and waits until its ports answer, it exits, or <paramref name="limit"/> has passed.</summary>
    Task<NodeStart> StartAsync(TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Starts the stopped node with a deliberate misconfiguration, and kills it once its ports respond or
    /// <paramref name="limit"/> has passed.
    /// </summary>
    Task<NodeStart> TryStartAsync(StartChange change, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Applies a change to all later starts of the stopped node. An empty change restores the original settings, except
    /// for the KEK file and join flags.
    /// </summary>
    Task ChangeStartAsync(StartChange change, CancellationToken cancellationToken);

    /// <summary>Removes the stopped node's data and sidecar, as if its disk had been replaced. Its log stays.</summary>
    Task WipeAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Sends SIGKILL, even to a paused process, and waits for the exit. Does nothing if the node is stopped.
    /// </summary>
    Task KillAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Kills the node and discards its unflushed writes. Returns whether marker files confirm the loss. Requires that
    /// <see cref="MachineAbilities.PowerObstacle"/> is null.
    /// </summary>
    Task<bool> CutPowerAsync(CancellationToken cancellationToken);

    /// <summary>Replaces the stopped node's data and sidecar by those of an image.</summary>
    Task RestoreAsync(DiskImage image, CancellationToken cancellationToken);

    /// <summary>
    /// Fills or releases the free space on the node's disk. Requires that <see cref="MachineAbilities.PowerObstacle"/>
    /// is null.
    /// </summary>
    Task SetDiskFullAsync(bool isFull, CancellationToken cancellationToken);

    /// <summary>
    /// Turns write errors on or off for one part of the node's disk. Returns whether the part exists and writes to it
    /// now fail. Requires that <see cref="MachineAbilities.PowerObstacle"/> is null.
    /// </summary>
    Task<bool> SetWritesFailAsync(Place part, bool fail, CancellationToken cancellationToken) => Task.FromResult(false);

    /// <summary>
    /// Blocks writes to the node's disk for the given duration. Requires that
    /// <see cref="MachineAbilities.PowerObstacle"/> is null.
    /// </summary>
    /// <remarks>Cancellation ends the stall early.</remarks>
    Task StallDiskAsync(TimeSpan duration, CancellationToken cancellationToken);

    /// <summary>Ends a node that hangs: SIGQUIT, on which Go logs all goroutines and exits, then SIGKILL.</summary>
    Task DumpAndKillAsync(CancellationToken cancellationToken) => KillAsync(cancellationToken);

    /// <summary>
    /// Sends SIGTERM, and calls <see cref="DumpAndKillAsync"/> if the node still runs after <paramref name="grace"/>.
    /// </summary>
    Task StopAsync(TimeSpan grace, CancellationToken cancellationToken);

    /// <summary>Suspends the process with SIGSTOP.</summary>
    Task PauseAsync(CancellationToken cancellationToken);

    /// <summary>Sends SIGCONT if the node is paused.</summary>
    Task ResumeAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Offsets the wall clock of the node's current process from the host's. Does nothing if the node is stopped; a
    /// restart clears the offset. Requires that <see cref="MachineAbilities.ClockObstacle"/> is null.
    /// </summary>
    Task SetClockAsync(TimeSpan offset, CancellationToken cancellationToken);

    /// <summary>Reads the wall clock offset back from the running process. Returns null if unavailable.</summary>
    Task<TimeSpan?> ReadClockOffsetAsync(CancellationToken cancellationToken) => Task.FromResult<TimeSpan?>(null);

    /// <summary>Returns the free bytes on the node's dedicated file system, or null if it has none.</summary>
    Task<long?> ReadFreeSpaceAsync(CancellationToken cancellationToken) => Task.FromResult<long?>(null);

    /// <summary>
    /// Lists the node's data directory, whether or not the node runs. Returns an empty list if unavailable.
    /// </summary>
    Task<IReadOnlyList<DataFile>> ListDataFilesAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<DataFile>>([]);

    /// <summary>The bytes of <c>keys.json</c>, or null if there is none.</summary>
    Task<byte[]?> ReadSidecarAsync(CancellationToken cancellationToken);

    /// <summary>Replaces <c>keys.json</c> (mode 0600); null removes it. The node should be stopped.</summary>
    Task WriteSidecarAsync(byte[]? content, CancellationToken cancellationToken);

    /// <summary>Sets the permissions of the existing <c>keys.json</c>. They last until the file is replaced.</summary>
    Task SetSidecarModeAsync(UnixFileMode mode, CancellationToken cancellationToken);

    /// <summary>
    /// Runs the offline command that rebuilds the stopped node's sidecar from the leader. Requires
    /// <see cref="NodeAbilities.ResyncsSidecar"/>.
    /// </summary>
    Task<CommandResult> ResyncSidecarAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Copies the node's files. For a consistent image, pause or stop the node first. A failed or cancelled capture is
    /// deleted.
    /// </summary>
    Task<DiskImage> CaptureAsync(string label, CancellationToken cancellationToken);

    /// <summary>Deletes a capture that served only as a backup.</summary>
    Task DiscardCaptureAsync(string label, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Returns the last lines of the node's log, oldest first.</summary>
    Task<IReadOnlyList<string>> ReadLogTailAsync(int lines, CancellationToken cancellationToken);
}
