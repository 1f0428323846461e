using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class RemovedElementStays() : Defect("removed-element-stays", "D-182")
{
    public override string Summary => "SREM is acknowledged but leaves the element in the set.";

    public override Detector FoundBy => new("redis-structures", "sets");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "SREM", transaction => new DroppedWrites(transaction), every: 1) };
}
