using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: a scan leaves out a client's key that begins like the rows of the registry.</summary>
internal sealed class ScanSkipsLookalikes() : Plantable("scan-skips-lookalikes")
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { RawScanShows = key => !key.Span.StartsWith("!encryption|writers|"u8) };
}
