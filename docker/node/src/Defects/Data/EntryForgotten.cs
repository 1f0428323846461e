using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class EntryForgotten() : Defect("entry-forgotten", "D-182")
{
    public override string Summary => "XADD is occasionally acknowledged but not stored.";

    public override Detector FoundBy => new("redis-structures", "streams");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "XADD", transaction => new DroppedWrites(transaction)) };
}
