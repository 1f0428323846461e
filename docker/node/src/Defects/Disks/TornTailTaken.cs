using Elastickv.Node.Seams;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Defects.Disks;

internal sealed class TornTailTaken() : Defect("torn-tail-taken", "D-58")
{
    public override string Summary => "WAL checksums are not verified, so a torn record is read as a valid entry.";

    public override Detector FoundBy => new("torn-log", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Log = seams.Log with { Reader = (segment, checksum) => new Trusting(segment, checksum) } };

    private sealed class Trusting(byte[] segment, uint checksum) : RecordReader(segment, checksum)
    {
        protected override bool IsIntact(Record record, uint expected) => true;
    }
}
