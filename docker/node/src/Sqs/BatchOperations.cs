using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Redis.Data;
using Operation = System.Func<Elastickv.Node.Redis.Data.WriteView, System.Text.Json.Nodes.JsonObject>;

namespace Elastickv.Node.Sqs;

/// <summary>Implements the SQS batch operations, whose entries succeed or fail independently.</summary>
internal static class BatchOperations
{
    private const int MostEntries = 10;

    /// <summary>Turns the handler of a single-message operation into the handler of its batch version.</summary>
    public static Func<RequestMembers, Operation> Of(Func<RequestMembers, Operation> single) => body =>
    {
        string queue = QueueOperations.Queue(body);
        JsonObject[] entries =
            [.. body.Node("Entries")?.AsArray().Select(entry => entry!.DeepClone().AsObject()) ?? []];
        if (entries.Length == 0)
            throw Refusal("EmptyBatchRequest", "Entries is required and non-empty");
        if (entries.Length > MostEntries)
            throw Refusal("TooManyEntriesInBatchRequest", $"a batch has at most {MostEntries} entries");
        (string Id, Operation Run)[] operations = [.. entries.Select(entry => Prepare(single, queue, entry))];
        if (operations.DistinctBy(operation => operation.Id, StringComparer.Ordinal).Count() < entries.Length)
            throw Refusal("BatchEntryIdsNotDistinct", "batch entry Ids must be distinct");
        return view =>
        {
            QueueOperations.Attributes(view.Read, queue);
            return Run(operations, view);
        };
    };

    private static AwsException Refusal(string code, string message) =>
        new($"{SqsErrors.Model}AWS.SimpleQueueService.{code}", message);

    private static (string Id, Operation Run) Prepare(
        Func<RequestMembers, Operation> single, string queue, JsonObject entry)
    {
        entry["QueueUrl"] = queue;
        var members = new RequestMembers(entry);
        string id = members.Text("Id");
        try
        {
            Operation run = single(members);
            members.RequireNothingElse();
            return (id, run);
        }
        catch (AwsException refusal)
        {
            return (id, Refuse(refusal));
        }
    }

    private static Operation Refuse(AwsException refusal) => _ => throw refusal;

    private static JsonObject Run((string Id, Operation Run)[] operations, WriteView view)
    {
        JsonArray failed = [], successful = [];
        foreach ((string id, Operation run) in operations)
        {
            try
            {
                JsonObject answer = run(view);
                answer["Id"] = id;
                if ((string?)answer["MD5OfMessageAttributes"] is "")
                    answer.Remove("MD5OfMessageAttributes");
                successful.Add((JsonNode)answer);
            }
            catch (AwsException e)
            {
                failed.Add((JsonNode)new JsonObject
                {
                    ["Id"] = id,
                    ["Code"] = e.ToJson()["__type"]!.GetValue<string>().Split('#')[^1],
                    ["Message"] = e.Message,
                    ["SenderFault"] = true,
                });
            }
        }

        return new JsonObject { ["Failed"] = failed, ["Successful"] = successful };
    }
}
