using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.StateMachine.Rollout;

/// <summary>
/// Applies the storage and raft cutover markers, deterministically even on replay (spec §6.3, §6.4). A duplicate
/// marker, or one for an inactive key, only advances the sidecar's index. A node without keys halts.
/// </summary>
internal readonly struct CutoverApplication(NodeCipher node, ulong index, RowBatch batch)
{
    public void EnableStorage(RotationEntry entry)
    {
        var sidecar = node.Sidecar;
        var takesEffect = IsRepeated
            ? sidecar.StorageEnvelopeCutoverIndex == index
            : !sidecar.StorageEnvelopeActive && sidecar.ActiveStorage == entry.DekId && entry.DekId != 0;
        Finish(entry, takesEffect, sidecar with { StorageEnvelopeActive = true, StorageEnvelopeCutoverIndex = index });
    }

    public void EnableRaft(RotationEntry entry)
    {
        var sidecar = node.Sidecar;
        var takesEffect = IsRepeated
            ? sidecar.RaftEnvelopeCutoverIndex == index
            : sidecar.RaftEnvelopeCutoverIndex == 0 && sidecar.ActiveRaft == entry.DekId && entry.DekId != 0;
        Finish(entry, takesEffect, sidecar with { RaftEnvelopeCutoverIndex = index });
    }

    private bool IsRepeated => index <= node.Sidecar.RaftAppliedIndex;

    private void Finish(RotationEntry entry, bool takesEffect, Sidecar changed)
    {
        if (!IsRepeated && !node.Sidecar.IsBootstrapped)
            throw new EncryptionException(EncryptionError.EncryptionNotBootstrapped);
        if (takesEffect)
            WriterRegistry.Apply(batch, entry.Proposer);
        if (!IsRepeated)
            node.Save((takesEffect ? changed : node.Sidecar).WithAppliedIndex(index));
    }
}
