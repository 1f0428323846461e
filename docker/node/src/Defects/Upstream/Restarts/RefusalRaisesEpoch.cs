using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a start that is refused because of the log has already incremented the sidecar's nonce epochs. The KEK, flag
/// and epoch rollback checks run earlier and change nothing.
/// </summary>
internal sealed class RefusalRaisesEpoch() : Defect("refusal-raises-epoch", "U-16")
{
    public override string Summary =>
        "A start that is refused because of the log's contents has already incremented the epochs in the sidecar.";

    public override Detector FoundBy => new("older-sidecar", "refusals");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { RaisesEpochsEarly = true } };
}
