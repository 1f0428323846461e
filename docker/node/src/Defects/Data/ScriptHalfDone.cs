using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class ScriptHalfDone() : Defect("script-half-done", "D-35")
{
    public override string Summary => "A script occasionally stores only its first write.";

    public override Detector FoundBy => new("lists-scripts-expiry", "bank");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "EVAL", transaction => new FirstWrite(transaction)) };
}
