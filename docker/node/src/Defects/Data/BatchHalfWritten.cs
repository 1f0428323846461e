using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class BatchHalfWritten() : Defect("batch-half-written", "D-35")
{
    public override string Summary => "A BatchWriteItem occasionally writes only its first item.";

    public override Detector FoundBy => new("bulk-operations", "dynamodb-tables");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Commands = executor => new IntermittentFaultExecutor(executor, "BatchWriteItem", transaction => new FirstWrite(transaction)),
    };
}
