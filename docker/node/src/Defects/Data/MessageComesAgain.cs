using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class MessageComesAgain() : Defect("message-comes-again", "D-182")
{
    public override string Summary =>
        "An SQS message occasionally stays in its queue after its deletion was acknowledged.";

    public override Detector FoundBy => new("sqs-messages", "sqs");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "DeleteMessage", transaction => new DroppedWrites(transaction)) };
}
