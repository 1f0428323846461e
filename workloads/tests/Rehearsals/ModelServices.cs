using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;
using Elastickv.Jepsen.Checker.Consistency.Services.S3;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>
/// The data of the service workloads. Items and objects are kept by the checker's own specifications, which tests the
/// workloads and the search; the specifications are tested against recorded replies in <c>TranscriptTests</c>.
/// </summary>
internal sealed class ModelServices
{
    public const string Mark = "service";

    private readonly Dictionary<string, Rows> _rows = new(StringComparer.Ordinal);
    private readonly Dictionary<string, FifoQueue> _queues = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ServiceExchange> _tables = new(StringComparer.Ordinal);
    private readonly S3Specification _objects = new();

    public static RespReply Reply(JsonObject reply) => RespReply.Bulk(Encoding.UTF8.GetBytes(reply.ToJsonString()));

    public RespReply Execute(string protocol, string operation, string json, long now)
    {
        var request = JsonNode.Parse(Uri.UnescapeDataString(json))!.AsObject();
        if (protocol == ServiceHistory.SqsModel)
        {
            var name = (request["QueueUrl"] ?? request["QueueName"]).Text();
            _queues.TryAdd(name, new FifoQueue(request["Attributes"]?["DeduplicationScope"] is not null));
            return Reply(_queues[name].Execute(operation, request, now));
        }

        var exchange = new ServiceExchange(operation, request, Reply: null);
        if (operation == "CreateTable")
            _tables[request["TableName"].Text()] = exchange;
        var definitions = _tables.Where(table => json.Contains(table.Key, StringComparison.Ordinal));
        IServiceSpecification specification = protocol == ServiceHistory.S3Model
            ? _objects
            : new DynamoSpecification([exchange, .. definitions.Select(table => table.Value)]);
        JsonObject reply = [];
        foreach (var step in specification.Parse(exchange))
        {
            var context = new StepContext(new TimeRange(now, now), isAnswered: false);
            var transition = step.Run(_rows.GetValueOrDefault(protocol, Rows.Empty), context);
            (_rows[protocol], reply) = (transition.Next[0], transition.Expected!);
        }

        return Reply((int?)request["Segment"] > 0 ? new JsonObject { ["Items"] = new JsonArray() } : reply);
    }
}
