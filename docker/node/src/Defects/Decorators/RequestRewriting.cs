using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>Edits the JSON of each DynamoDB or SQS request, and of each action of a transaction.</summary>
internal sealed class RequestRewriting(IJsonService service, Action<JsonObject> edit) : IJsonService
{
    public Task<JsonReply> AnswerAsync(string operation, byte[] body)
    {
        JsonObject request = Json.Parse(body);
        edit(request);
        IEnumerable<JsonObject> items = (request["TransactItems"] as JsonArray ?? []).OfType<JsonObject>();
        foreach (JsonObject action in items.SelectMany(item => item, (_, one) => one.Value).OfType<JsonObject>())
            edit(action);
        return service.AnswerAsync(operation, Json.Bytes(request).ToArray());
    }
}
