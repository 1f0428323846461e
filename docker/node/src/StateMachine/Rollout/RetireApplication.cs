using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rewrite;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.StateMachine.Rollout;

/// <summary>
/// Applies a key retirement, removing the key from the sidecar, memory and writer registry (spec §5.5, §9). Active keys
/// are kept. The leader checked that the key is unused before proposing.
/// </summary>
internal readonly struct RetireApplication(NodeCipher node, ulong index, RowBatch batch)
{
    public void Apply(RotationEntry entry)
    {
        var sidecar = node.Sidecar;
        if (sidecar.ActiveStorage != entry.DekId && sidecar.ActiveRaft != entry.DekId)
        {
            WriterRegistry.DropDek(batch, entry.DekId);
            RewriteCursor.Drop(batch, entry.DekId);
        }

        if (index <= sidecar.RaftAppliedIndex)
            return;
        node.Save(sidecar.WithoutInactiveKey(entry.DekId).WithAppliedIndex(index));
        if (!node.Sidecar.Keys.ContainsKey(entry.DekId))
            node.Keys.Delete(entry.DekId);
    }
}
