namespace Elastickv.Node.StateMachine.Rollout;

/// <summary>
/// The real elastickv's error when a leader proposes before registering as a writer under the Raft encryption key.
/// </summary>
internal static class UnregisteredWriter
{
    /// <summary>
    /// Returns upstream's error if this node must still register under the active raft key; otherwise null.
    /// </summary>
    public static string? FindError(NodeCipher cipher) => cipher.MissingRegistrations()
        .Where(writer => cipher.IsActive && writer.DekId == cipher.Sidecar.ActiveRaft)
        .Select(writer => Format(writer.DekId, writer.LocalEpoch))
        .FirstOrDefault();

    public static string Format(uint key, ushort epoch) =>
        $"kv: raft payload wrap: raft envelope runtime: writer registration not committed for raft dek_id {key} "
        + $"local_epoch {epoch}: store: storage envelope active but writer not yet registered; refusing to emit nonce "
        + "before registration";
}
