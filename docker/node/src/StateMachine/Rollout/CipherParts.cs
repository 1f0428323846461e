using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.StateMachine.Rollout;

/// <summary>The dependencies and settings of a <see cref="NodeCipher"/>.</summary>
public sealed record CipherParts
{
    public required NodeIdentity Identity { get; init; }

    public required KekWrapper Kek { get; init; }

    public required SidecarFile File { get; init; }

    /// <summary>
    /// The sidecar with this process's incremented epochs, already durable; <see cref="Sidecar.Empty"/> if there is
    /// none.
    /// </summary>
    public required Sidecar Sidecar { get; init; }

    /// <summary>Row of the writer registry as applied here, by key id and 16-bit node id.</summary>
    public required Func<uint, ushort, WriterRow?> FindWriter { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>The format of the stores. Upstream's has checkpoints in place of the keys' bindings.</summary>
    public KeyFormat Keys { get; init; }

    /// <summary>Compress values before they are sealed.</summary>
    public bool Compresses { get; init; }

    /// <summary>
    /// Whether a process started before Raft log encryption is enabled uses nonce epoch 0 for the log, as upstream
    /// does.
    /// </summary>
    internal bool IgnoresEarlyRaftEpoch { get; init; }

    /// <summary>
    /// Whether the node registers as a writer under a storage or Raft key before that kind of encryption is enabled.
    /// </summary>
    internal bool RegistersEarly { get; init; } = true;

    /// <summary>Whether a failure of the key service delays an entry, instead of halting the replica.</summary>
    internal bool WaitsForKeyService { get; init; } = true;

    /// <summary>The write limit per key and process.</summary>
    public ulong WriteCeiling { get; init; } = NonceFactory.DefaultCeiling;

    /// <summary>
    /// Creates the storage or Raft nonce generator from the 16-bit node id, the epoch and the write limit.
    /// </summary>
    public Func<ushort, ushort, ulong, NonceFactory> Nonces { get; init; } = (nodeId16, localEpoch, ceiling) => new NonceFactory(nodeId16, localEpoch, ceiling);
}
