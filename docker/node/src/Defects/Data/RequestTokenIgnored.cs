using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class RequestTokenIgnored() : Defect("request-token-ignored", "D-181")
{
    public override string Summary => "A DynamoDB transaction with a repeated ClientRequestToken is applied again.";

    public override Detector FoundBy => new("dynamodb-requests", "dynamodb-model");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        JsonServices = service => new RequestRewriting(service, request => request.Remove("ClientRequestToken")),
    };
}
