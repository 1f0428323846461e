using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Promises;

internal sealed class WriteBudgetIgnored() : Defect("write-budget-ignored", "D-167")
{
    public override string Summary => "A key is used for any number of writes.";

    public override Detector FoundBy => new("operator-commands", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Cipher = parts => new NodeCipher(parts with { WriteCeiling = ulong.MaxValue }) };
}
