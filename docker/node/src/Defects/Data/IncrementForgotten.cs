using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class IncrementForgotten() : Defect("increment-forgotten", "D-182")
{
    public override string Summary => "INCR is occasionally acknowledged but not stored.";

    public override Detector FoundBy => new("redis-structures", "counters");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "INCR", transaction => new DroppedWrites(transaction)) };
}
