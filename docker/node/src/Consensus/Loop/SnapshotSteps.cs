using Elastickv.Node.Encryption;
using Elastickv.Node.Guards;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>What is done with a snapshot's content.</summary>
internal sealed record SnapshotSteps
{
    /// <summary>Writes a file of all rows, durably.</summary>
    public Func<string, SnapshotHeader, RowSnapshot, FsmSnapshot> Write { get; init; } = FsmSnapshotWriter.Write;

    /// <summary>What keeps this node from using a leader's snapshot; null if nothing does.</summary>
    public Func<FsmSnapshot, NodeCipher?, EncryptionException?> Judge { get; init; } = SnapshotGuard.Complaint;

    /// <summary>Runs with the folder of the store once a leader's snapshot is durable.</summary>
    public Action<FsmSnapshot, string> PrepareStore { get; init; } = (_, _) => { };

    /// <summary>Runs after that, before the log has the snapshot.</summary>
    public Action<FsmSnapshot, RowStore> BeforeRecord { get; init; } = (_, _) => { };

    /// <summary>Replaces all rows by those of a file.</summary>
    public Action<FsmSnapshot, RowStore> Restore { get; init; } = FsmSnapshotReader.Restore;
}
