using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services.Sqs;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.SqsModel;

/// <summary>The SQS requests that can conflict.</summary>
internal static class SqsCollisions
{
    public static CollisionTable Table { get; } = new(RequestTable.Sqs, ServiceCollisions.Create, Check)
    {
        IllegalNames = [NameSet.Empty, NameSet.Unicode, NameSet.Binary, NameSet.Long],
        FindReceipt = completion => SqsApi.Objects(JsonNode.Parse(completion.Value[0][2].Text!)!["Messages"])
            .Select(message => (string?)message["ReceiptHandle"]).FirstOrDefault(),
    };

    private static void Check(CollisionSubject subject, string request)
    {
        var sample = ServiceCollisions.CheckModel(subject, request, all => new SqsSpecification(all))[^1];

        // A queue's URL is known only after its creation has been answered.
        var created = subject.Setup
            .Select(row => ServiceCollisions.CreateSample(row).Request["QueueName"]?.ToString());
        var isKnown = sample.Operation == "CreateQueue"
            ? ServiceCollisions.IsOwn($"{sample.Request["QueueName"]}")
            : created.Contains($"{sample.Request["QueueUrl"]}", StringComparer.Ordinal);
        if (!isKnown)
        {
            throw new FormatException(
                "the queue is unknown: create ${group}.fifo in a first row above, and give that name as QueueUrl");
        }
    }
}
