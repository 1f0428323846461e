using System.Text.Json.Nodes;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class ConditionCheckSkipped() : Defect("condition-check-skipped", "D-35")
{
    public override string Summary =>
        "A DynamoDB transaction ignores the conditions on the items that it does not write.";

    public override Detector FoundBy => new("ring-partition", "dynamodb-conditional");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        JsonServices = service => new RequestRewriting(service, request =>
            (request["TransactItems"] as JsonArray)?.RemoveAll(item => item?["ConditionCheck"] is not null)),
    };
}
