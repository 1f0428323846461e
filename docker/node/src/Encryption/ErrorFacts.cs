namespace Elastickv.Node.Encryption;

/// <summary>Structured details of an <see cref="EncryptionException"/>, used to format upstream's message.</summary>
internal abstract record ErrorFacts
{
    internal sealed record Length(int Bytes) : ErrorFacts;

    internal sealed record Version(int Number) : ErrorFacts;

    internal sealed record Key(uint Id, string Purpose = "") : ErrorFacts;

    /// <summary>Details of a node that has no writer registry row under a key.</summary>
    internal sealed record MissingRow(ulong Node, uint KeyId) : ErrorFacts;

    /// <summary>Details of a node whose nonce epoch is not above the epoch in the writer registry.</summary>
    internal sealed record StaleEpoch(
        ulong Node, uint KeyId, int Epoch, int Registered, bool IsRaised = false) : ErrorFacts;

    /// <summary>The index range by which the sidecar lags the applied log.</summary>
    internal sealed record Gap(ulong Sidecar, ulong Applied) : ErrorFacts;

    /// <summary>Whether the checkpoint that a sidecar contradicts is the snapshot's or the store's.</summary>
    internal sealed record Checkpoint(bool IsInSnapshot) : ErrorFacts;

    /// <summary>The conflicting raft cutover indexes of a snapshot and the sidecar.</summary>
    internal sealed record Cutovers(ulong Snapshot, ulong Sidecar) : ErrorFacts;

    /// <summary>Details of a repeated key bootstrap: the active key ids and the proposed ones.</summary>
    internal sealed record SecondBootstrap(uint ActiveStorage, uint ActiveRaft, uint Storage, uint Raft) : ErrorFacts;

    /// <summary>Names the apply step that failed because there is no sidecar.</summary>
    internal sealed record MissingSidecar(string Step) : ErrorFacts;

    /// <summary>The entry that could not be applied: a registration, bootstrap or rotation.</summary>
    internal sealed record Entry(ulong Index, string Kind) : ErrorFacts;

    /// <summary>Details of two nodes that share a 16-bit id in the writer registry.</summary>
    internal sealed record Collision(uint KeyId, ulong Existing, ulong Incoming) : ErrorFacts;
}
