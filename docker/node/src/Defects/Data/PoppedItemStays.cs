using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class PoppedItemStays() : Defect("popped-item-stays", "D-182")
{
    public override string Summary => "RPOP occasionally returns an element but leaves it in the list.";

    public override Detector FoundBy => new("redis-structures", "queues");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "RPOP", transaction => new DroppedWrites(transaction)) };
}
