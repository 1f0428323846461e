using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;

namespace Elastickv.Node.Defects.Snapshots;

internal sealed class SnapshotCutoverZero() : Defect("snapshot-cutover-zero", "D-61")
{
    public override string Summary => "Snapshots have the version 2 header, but its Raft cutover index is left at 0.";

    public override Detector FoundBy => new("compaction-then-restart", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Snapshots = seams.Snapshots with
        {
            Write = (path, header, rows) => FsmSnapshotWriter.WriteEncoded(path, Unfilled(header), rows),
        },
    };

    private static byte[] Unfilled(SnapshotHeader header) => header.RaftEnvelopeCutover == 0
        ? header.Encode()
        : [.. header.Encode()[..18], .. new byte[sizeof(ulong)], .. header.Encode()[26..]];
}
