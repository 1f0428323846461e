using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Data;

internal sealed class PartitionsUncounted() : Defect("partitions-uncounted", "D-35")
{
    private const string Describe = "GetQueueAttributes";

    public override string Summary => "All message counts of a partitioned SQS queue are 0.";

    public override Detector FoundBy => new("bulk-operations", "sqs-model");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        JsonServices = service => new PartitionedQueues(service, Describe, request => AnswerAsync(service, request)),
    };

    private static async Task<JsonReply> AnswerAsync(IJsonService service, JsonObject request)
    {
        JsonReply reply = await service.AnswerAsync(Describe, Json.Bytes(request).ToArray());
        JsonObject body = Json.Parse(reply.Body.Span);
        JsonObject attributes = body["Attributes"] as JsonObject ?? [];
        foreach ((string name, _) in attributes.ToList())
        {
            if (name.StartsWith("ApproximateNumber", StringComparison.Ordinal))
                attributes[name] = "0";
        }

        return reply with { Body = Json.Bytes(body) };
    }
}
