using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Sqs;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>Overrides one SQS operation for partitioned queues.</summary>
internal sealed class PartitionedQueues(IJsonService service, string changed, Func<JsonObject, Task<JsonReply>> answer)
    : IJsonService
{
    public async Task<JsonReply> AnswerAsync(string operation, byte[] body)
    {
        if (operation != changed)
            return await service.AnswerAsync(operation, body);
        JsonObject request = Json.Parse(body);
        var question = new JsonObject
        {
            ["QueueUrl"] = request["QueueUrl"]?.DeepClone(),
            ["AttributeNames"] = new JsonArray("All"),
        };
        JsonReply queue = await service.AnswerAsync("GetQueueAttributes", Json.Bytes(question).ToArray());
        return Json.Parse(queue.Body.Span)["Attributes"] is JsonObject known
            && QueueAttributes.CountPartitions(known) > 1
            ? await answer(request)
            : await service.AnswerAsync(operation, body);
    }
}
