using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class OldScoreStays() : Defect("old-score-stays", "D-35")
{
    public override string Summary =>
        "ZADD occasionally leaves a member in the sorted set under both its old and its new score.";

    public override Detector FoundBy => new("redis-structures", "sorted-sets");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "ZADD", transaction => new KeptRows(transaction)) };
}
