namespace Elastickv.Node.StateMachine.Rollout;

/// <summary>Upstream's error for a proposal of a leader that has not registered under the raft key.</summary>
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
