using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Guards;

/// <summary>
/// Chooses the epoch of a member that joins without a sidecar, from the writer registry in its first snapshot.
/// </summary>
internal static class RegisteredEpochs
{
    /// <summary>
    /// Returns a nonce epoch that the node has not used: its highest registered epoch plus two. An earlier process may
    /// have used the epoch in between without registering it.
    /// </summary>
    /// <exception cref="Encryption.EncryptionException">The node's epochs are exhausted.</exception>
    public static ushort FirstUnused(FsmSnapshot snapshot, NodeIdentity node)
    {
        var finder = new Finder(node.Id16);
        FsmSnapshotReader.Scan(snapshot, ref finder);
        return LocalEpochs.Recover(LocalEpochs.Recover(finder.Highest, null), null);
    }

    private struct Finder(ushort nodeId16) : IRowVisitor
    {
        public ushort Highest { get; private set; }

        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (!key.StartsWith(WriterRow.Prefix))
                return key.SequenceCompareTo(WriterRow.Prefix) < 0;
            var row = WriterRow.Decode(key, value);
            if ((ushort)row.FullNodeId == nodeId16)
                Highest = Math.Max(Highest, row.LastSeenEpoch);
            return true;
        }
    }
}
