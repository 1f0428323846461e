using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;

namespace Elastickv.Node.Defects.Promises;

internal sealed class UnknownSnapshotDiscarded() : Defect("unknown-snapshot-discarded", "D-65")
{
    public override string Summary => "A snapshot with an unknown header version is deleted as if it were damaged.";

    public override Detector FoundBy => new("start-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ReadSnapshotHeader = Read } };

    private static SnapshotHeader Read(string path)
    {
        try
        {
            return FsmSnapshotReader.ReadHeader(path);
        }
        catch (SnapshotException error) when (error.Error == SnapshotError.HeaderUnknownMagic)
        {
            Array.ForEach(FsmSnapshot.List(Path.GetDirectoryName(path)!), File.Delete);
            return default;
        }
    }
}
