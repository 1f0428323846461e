using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class FieldsTornApart() : Defect("fields-torn-apart", "D-35")
{
    public override string Summary => "HSET occasionally writes only its first field.";

    public override Detector FoundBy => new("redis-structures", "hashes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "HSET", transaction => new FirstWrite(transaction)) };
}
