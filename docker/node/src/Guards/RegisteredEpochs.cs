using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Guards;

/// <summary>Chooses the epoch of a member that has lost its sidecar, from the writer registry in a snapshot.</summary>
internal static class RegisteredEpochs
{
    /// <inheritdoc cref="After"/>
    public static ushort FirstUnused(FsmSnapshot snapshot, NodeIdentity node) =>
        After(List(snapshot, node).Select(row => row.LastSeenEpoch).DefaultIfEmpty().Max());

    /// <summary>
    /// Returns a nonce epoch that the node has not used: its highest registered epoch plus two. An earlier process may
    /// have used the epoch in between without registering it.
    /// </summary>
    /// <exception cref="Encryption.EncryptionException">The node's epochs are exhausted.</exception>
    public static ushort After(ushort highest) => LocalEpochs.Recover(LocalEpochs.Recover(highest, null), null);

    public static List<WriterRow> List(FsmSnapshot snapshot, NodeIdentity node)
    {
        var finder = new Finder(node.Id16, []);
        FsmSnapshotReader.Scan(snapshot, ref finder);
        return finder.Rows;
    }

    private readonly record struct Finder(ushort NodeId16, List<WriterRow> Rows) : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (!key.StartsWith(WriterRow.Prefix))
                return key.SequenceCompareTo(WriterRow.Prefix) < 0;
            var row = WriterRow.Decode(key, value);
            if ((ushort)row.FullNodeId == NodeId16)
                Rows.Add(row);
            return true;
        }
    }
}
