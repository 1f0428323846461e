using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Snapshots;

internal sealed class SnapshotClear() : Defect("snapshot-clear", "D-190")
{
    private NodeCipher? _cipher;

    public override string Summary =>
        "Snapshots are written from decrypted values instead of raw rows, so they contain cleartext.";

    public override Detector FoundBy => new("compaction-then-restart", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Cipher = parts => _cipher = new NodeCipher(parts),
        Snapshots = seams.Snapshots with { Write = WriteClear },
    };

    private FsmSnapshot WriteClear(string path, SnapshotHeader header, RowSnapshot rows)
    {
        var scratch = Directory.CreateDirectory(Path.Combine(Path.GetDirectoryName(path)!, "..", "opened"));
        try
        {
            FormatMarker.Ensure(scratch.FullName, rows.Keys);
            using var opened = RowStore.Open(scratch.FullName);
            new ClearRows(_cipher!).Restore(FsmSnapshotWriter.Write(Path.Combine(scratch.FullName, "sealed"), header, rows), opened);
            using var view = opened.OpenSnapshot();
            return FsmSnapshotWriter.Write(path, header, view);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }
}
