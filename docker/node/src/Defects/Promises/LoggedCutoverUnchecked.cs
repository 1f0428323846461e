using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class LoggedCutoverUnchecked() : Defect("logged-cutover-unchecked", "D-113")
{
    public override string Summary => "A node starts although its sidecar contradicts a cutover in its log.";

    public override Detector FoundBy => new("edited-files", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ChecksLoggedCutovers = false } };
}
