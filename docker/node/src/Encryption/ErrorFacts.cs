namespace Elastickv.Node.Encryption;

/// <summary>
/// The values behind an <see cref="EncryptionException"/>, so that it can be worded as upstream words it.
/// </summary>
internal abstract record ErrorFacts
{
    internal sealed record Length(int Bytes) : ErrorFacts;

    internal sealed record Version(int Number) : ErrorFacts;

    internal sealed record Key(uint Id, string Purpose = "") : ErrorFacts;

    /// <summary>A node has no registry row under a key.</summary>
    internal sealed record MissingRow(ulong Node, uint KeyId) : ErrorFacts;

    /// <summary>An epoch is not ahead of the registered one.</summary>
    internal sealed record StaleEpoch(
        ulong Node, uint KeyId, int Epoch, int Registered, bool IsRaised = false) : ErrorFacts;

    /// <summary>The sidecar's index and the applied index.</summary>
    internal sealed record Gap(ulong Sidecar, ulong Applied) : ErrorFacts;

    /// <summary>The raft cutover of a snapshot and that of the sidecar.</summary>
    internal sealed record Cutovers(ulong Snapshot, ulong Sidecar) : ErrorFacts;

    /// <summary>The active key ids, and those of a second bootstrap.</summary>
    internal sealed record SecondBootstrap(uint ActiveStorage, uint ActiveRaft, uint Storage, uint Raft) : ErrorFacts;

    /// <summary>An entry needs a sidecar and there is none.</summary>
    internal sealed record MissingSidecar(string Step) : ErrorFacts;

    /// <summary>The entry that could not be applied: a registration, bootstrap or rotation.</summary>
    internal sealed record Entry(ulong Index, string Kind) : ErrorFacts;

    /// <summary>A registration meets the row of another node.</summary>
    internal sealed record Collision(uint KeyId, ulong Existing, ulong Incoming) : ErrorFacts;
}
