using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class ItemTransactionTorn() : Defect("item-transaction-torn", "D-35")
{
    public override string Summary => "A DynamoDB transaction occasionally writes only its first item.";

    public override Detector FoundBy => new("dynamodb-items", "dynamodb");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "TransactWriteItems", transaction => new FirstWrite(transaction)) };
}
