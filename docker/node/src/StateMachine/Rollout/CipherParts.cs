using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.StateMachine.Rollout;

/// <summary>What a <see cref="NodeCipher"/> is made of.</summary>
public sealed record CipherParts
{
    public required NodeIdentity Identity { get; init; }

    /// <summary>The cluster's KEK.</summary>
    public required KekWrapper Kek { get; init; }

    /// <summary>Where the sidecar lives.</summary>
    public required SidecarFile File { get; init; }

    /// <summary>Its content with the epochs raised for this process life, already durable; <see cref="Sidecar.Empty"/> if there is none.</summary>
    public required Sidecar Sidecar { get; init; }

    /// <summary>Row of the writer registry as applied here, by key id and 16-bit node id.</summary>
    public required Func<uint, ushort, WriterRow?> FindWriter { get; init; }

    /// <summary>For the creation time of keys.</summary>
    public required TimeProvider Time { get; init; }

    /// <summary>Compress values before they are sealed.</summary>
    public bool Compresses { get; init; }

    /// <summary>Whether a process that starts before the raft cutover has raft epoch 0, as upstream's does.</summary>
    internal bool IgnoresEarlyRaftEpoch { get; init; }

    /// <summary>Whether the node registers under a key before the envelope of its purpose is on.</summary>
    internal bool RegistersEarly { get; init; } = true;

    /// <summary>Writes allowed under one key in one process life.</summary>
    public ulong WriteCeiling { get; init; } = NonceFactory.DefaultCeiling;

    /// <summary>Makes the nonces of one purpose, from the 16-bit node id, the epoch and the ceiling.</summary>
    public Func<ushort, ushort, ulong, NonceFactory> Nonces { get; init; } = (nodeId16, localEpoch, ceiling) => new NonceFactory(nodeId16, localEpoch, ceiling);
}
