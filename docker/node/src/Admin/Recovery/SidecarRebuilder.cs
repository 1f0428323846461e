using System.Globalization;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Guards;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.Admin.Recovery;

/// <summary>Rebuilds a sidecar from the leader's state and the node's own epochs (spec §5.5, §9).</summary>
/// <remarks>
/// Epochs never decrease: each is the maximum from the old sidecar, the store and the registry, plus one for active
/// keys. The next start increments those again. The index, which that start checks against the store, is the last that
/// changed the leader's sidecar. A lagging node replays earlier entries over the newer sidecar, changing only the
/// writer registry.
/// </remarks>
internal sealed class SidecarRebuilder(KekWrapper kek, Sidecar? old, IReadOnlyDictionary<uint, ushort> usedEpochs, TimeProvider time)
{
    /// <exception cref="EncryptionException">A key does not open under the KEK, or an epoch is exhausted.</exception>
    /// <exception cref="RefusalException">The leader's sidecar is older than this node's.</exception>
    public Sidecar Rebuild(LeaderState leader)
    {
        SidecarStateReport state = leader.State;
        if (old is not null && old.RaftAppliedIndex > state.LatestAppliedIndex)
            throw new RefusalException($"this node's sidecar has raft_applied_index {old.RaftAppliedIndex}, the leader's only {state.LatestAppliedIndex}");
        var sidecar = new Sidecar
        {
            RaftAppliedIndex = state.LatestAppliedIndex,
            StorageEnvelopeActive = state.StorageEnvelopeActive,
            StorageEnvelopeCutoverIndex = StorageCutover(state),
            RaftEnvelopeCutoverIndex = state.RaftEnvelopeCutoverIndex,
            ActiveStorage = state.ActiveStorageId,
            ActiveRaft = state.ActiveRaftId,
        };
        foreach ((uint id, ByteString wrapped) in state.WrappedDeksById)
            sidecar = sidecar.WithKey(id, RebuildKey(id, wrapped, leader));
        sidecar.Validate();
        return sidecar;
    }

    private SidecarKey RebuildKey(uint id, ByteString wrapped, LeaderState leader)
    {
        Purpose purpose = PurposeOf(id, leader.State);
        SidecarKey? known = old?.Keys.GetValueOrDefault(id);
        return new SidecarKey
        {
            Purpose = purpose,
            Wrapped = [.. wrapped.Span],
            Created = known?.Created ?? time.GetUtcNow().UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
            LocalEpoch = EpochOf(id, known, leader),
            Binding = [.. DekBinding.Compute(Unwrap(id, wrapped), id, purpose)],
        };
    }

    private byte[] Unwrap(uint id, ByteString wrapped)
    {
        try
        {
            return kek.Unwrap(wrapped.Span);
        }
        catch (EncryptionException e)
        {
            throw new EncryptionException(EncryptionError.KekMismatch, $"key_id {id} of the leader", e);
        }
    }

    private ushort EpochOf(uint id, SidecarKey? known, LeaderState leader)
    {
        ushort registered = (ushort)leader.Registry.GetValueOrDefault(id);
        ushort own = Math.Max(known?.LocalEpoch ?? 0, usedEpochs.GetValueOrDefault(id));
        bool isActive = id == leader.State.ActiveStorageId || id == leader.State.ActiveRaftId;
        return isActive ? LocalEpochs.Recover(own, registered) : Math.Max(own, registered);
    }

    /// <summary>
    /// Returns the leader's storage cutover index. If the leader omits it, as upstream does, returns the old sidecar's
    /// index, or 0 for unknown (spec §7.2).
    /// </summary>
    private ulong StorageCutover(SidecarStateReport state)
    {
        if (!state.StorageEnvelopeActive)
            return 0;
        return state.StorageEnvelopeCutoverIndex != 0 ? state.StorageEnvelopeCutoverIndex : old?.StorageEnvelopeCutoverIndex ?? 0;
    }

    private Purpose PurposeOf(uint id, SidecarStateReport state)
    {
        if (id == state.ActiveStorageId || state.PurposesById.GetValueOrDefault(id) == (uint)Purpose.Storage)
            return Purpose.Storage;
        if (id == state.ActiveRaftId || state.PurposesById.GetValueOrDefault(id) == (uint)Purpose.Raft)
            return Purpose.Raft;
        return old?.Keys.GetValueOrDefault(id)?.Purpose ?? throw new RefusalException($"the leader does not tell the purpose of key_id {id}");
    }
}
