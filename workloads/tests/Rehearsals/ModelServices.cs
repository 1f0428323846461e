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
    private readonly S3Specification _objects = new();

    public static RespReply Reply(JsonObject reply) => RespReply.Bulk(Encoding.UTF8.GetBytes(reply.ToJsonString()));

    public RespReply Execute(string protocol, string operation, string json, long now)
    {
        var request = JsonNode.Parse(Uri.UnescapeDataString(json))!.AsObject();
        if (protocol == ServiceHistory.SqsModel)
        {
            var name = request["QueueUrl"].Text();
            _queues.TryAdd(name, new FifoQueue());
            return Reply(_queues[name].Execute(operation, request, now));
        }

        IServiceSpecification specification = protocol == ServiceHistory.S3Model ? _objects : new DynamoSpecification();
        var step = specification.Parse(new ServiceExchange(operation, request, Reply: null)).Single();
        var transition = step.Run(_rows.GetValueOrDefault(protocol, Rows.Empty), new TimeRange(now, now), false);
        _rows[protocol] = transition.Next[0];
        return Reply(transition.Expected!);
    }
}
