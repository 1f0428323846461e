using Elastickv.Node.AwsJson;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.Sqs;

namespace Elastickv.Node.Defects.Data;

internal sealed class GroupSplitOverPartitions() : Defect("group-split-over-partitions", "D-35")
{
    public override string Summary =>
        "A partitioned SQS queue places a message by its body, so a group loses its order.";

    public override Detector FoundBy => new("ring-partition", "sqs-partitioned");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        JsonServices = service => new PartitionedQueues(service, "SendMessage", request =>
        {
            request[MessageOperations.Group] = MessageOperations.Digest($"{request[MessageOperations.Body]}")[..1];
            return service.AnswerAsync("SendMessage", Json.Bytes(request).ToArray());
        }),
    };
}
