using Elastickv.Node.Encryption;
using Elastickv.Node.Guards;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>Steps of writing and installing snapshots that planted defects can replace.</summary>
internal sealed record SnapshotSteps
{
    /// <summary>Durably writes all rows to a snapshot file.</summary>
    public Func<string, SnapshotHeader, RowSnapshot, FsmSnapshot> Write { get; init; } = FsmSnapshotWriter.Write;

    /// <summary>Validates a leader's snapshot against the local keys. Returns the error, or null.</summary>
    public Func<FsmSnapshot, NodeCipher?, EncryptionException?> Judge { get; init; } = SnapshotGuard.Validate;

    /// <summary>A hook called with the store's directory once a snapshot received from the leader is durable.</summary>
    public Action<FsmSnapshot, string> PrepareStore { get; init; } = (_, _) => { };

    /// <summary>Replaces all of the store's rows with those of a snapshot file.</summary>
    public Action<FsmSnapshot, RowStore> Restore { get; init; } = FsmSnapshotReader.Restore;
}
