using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>Defect: a sidecar with applied index 0 is treated as legacy and not checked against the log.</summary>
internal sealed class IndexZeroUnchecked() : Defect("index-zero-unchecked", "U-40")
{
    public override string Summary => "A node starts with a sidecar whose raft_applied_index is 0.";

    public override Detector FoundBy => new("sidecar-matrix", "refusals");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ChecksIndexZero = false } };
}
