using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Guards;

/// <summary>
/// Increments the node's nonce epochs at each start, and checks them against the writer registry to prevent nonce reuse
/// (spec §5.5).
/// </summary>
public static class LocalEpochs
{
    /// <summary>
    /// Increments the active storage key's epoch and, after the raft cutover, the raft key's. The result must be
    /// durable before anything is sealed.
    /// </summary>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.LocalEpochExhausted"/>.</exception>
    public static Sidecar Raise(Sidecar sidecar)
    {
        StartupGuards.RequireEpochsLeft(sidecar);
        var raised = RaiseKey(sidecar, sidecar.ActiveStorage);
        return sidecar.RaftEnvelopeCutoverIndex == 0 ? raised : RaiseKey(raised, sidecar.ActiveRaft);
    }

    /// <summary>
    /// Requires that no sidecar epoch is below the registry's, and that the node has a registry row once storage
    /// encryption is on. A row under an older key suffices, since the node may have stopped just after a rotation.
    /// </summary>
    /// <param name="find">The registry row of a key and 16-bit id, as far as the store has it.</param>
    /// <param name="isStoreBehind">
    /// Whether the store lags the sidecar, as after a resync, so rows may still be missing.
    /// </param>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.LocalEpochRollback"/>.</exception>
    public static void RequireNoRollbackBeforeRaise(Sidecar sidecar, NodeIdentity node, Func<uint, ushort, WriterRow?> find, bool isStoreBehind = false)
    {
        var isRowless = !isStoreBehind && !sidecar.Keys.Keys.Any(id => find(id, node.Id16) is not null);
        foreach (var (keyId, epoch) in Active(sidecar))
        {
            var row = find(keyId, node.Id16);
            if (isRowless && keyId == sidecar.ActiveStorage && sidecar.StorageEnvelopeActive)
                throw Rollback(
                    keyId, $"sidecar has {epoch}, the row is missing", new ErrorFacts.MissingRow(node.FullId, keyId));
            if (row is not null)
                Require(keyId, epoch, row, node, allowEqual: true);
        }
    }

    /// <summary>
    /// Requires each nonce epoch incremented at startup to exceed the registered epoch after replay. If storage or raft
    /// keys were not in use at startup, their epoch may be equal, since nothing was encrypted under it.
    /// </summary>
    /// <param name="atStart">The sidecar as the replay found it.</param>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.LocalEpochRollback"/>.</exception>
    public static void RequireNoRollbackAfterReplay(Sidecar sidecar, Sidecar atStart, NodeIdentity node, Func<uint, ushort, WriterRow?> find)
    {
        foreach (var (keyId, epoch) in Active(sidecar))
        {
            var raised = keyId == sidecar.ActiveStorage ? atStart.ActiveStorage != 0 : atStart.RaftEnvelopeCutoverIndex != 0;
            if (find(keyId, node.Id16) is { } row)
                Require(keyId, epoch, row, node, allowEqual: !raised);
        }
    }

    /// <summary>Returns the epoch for a rebuilt sidecar: one above both the local and the registered one.</summary>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.LocalEpochExhausted"/>.</exception>
    public static ushort Recover(ushort own, ushort? registered)
    {
        var greatest = Math.Max(own, registered ?? 0);
        return greatest == ushort.MaxValue ? throw new EncryptionException(EncryptionError.LocalEpochExhausted) : (ushort)(greatest + 1);
    }

    private static Sidecar RaiseKey(Sidecar sidecar, uint keyId)
    {
        if (keyId == 0)
            return sidecar;
        var key = sidecar.Keys[keyId];
        return sidecar.WithKey(keyId, key with { LocalEpoch = (ushort)(key.LocalEpoch + 1) });
    }

    private static IEnumerable<(uint KeyId, ushort Epoch)> Active(Sidecar sidecar) =>
        new[] { Purpose.Storage, Purpose.Raft }.Select(sidecar.Active).Where(keyId => keyId != 0)
            .Select(keyId => (keyId, sidecar.Keys[keyId].LocalEpoch));

    private static void Require(uint keyId, ushort epoch, WriterRow row, NodeIdentity node, bool allowEqual)
    {
        if (row.FullNodeId != node.FullId)
            throw Rollback(keyId, $"the row belongs to node 0x{row.FullNodeId:x16}");
        if (allowEqual ? epoch < row.LastSeenEpoch : epoch <= row.LastSeenEpoch)
        {
            var facts = new ErrorFacts.StaleEpoch(node.FullId, keyId, epoch, row.LastSeenEpoch, IsRaised: !allowEqual);
            throw Rollback(keyId, $"sidecar has {epoch}, the row {row.LastSeenEpoch}", facts);
        }
    }

    private static EncryptionException Rollback(uint keyId, string detail, ErrorFacts? facts = null) =>
        new(EncryptionError.LocalEpochRollback, $"key_id {keyId}: {detail}") { Facts = facts };
}
