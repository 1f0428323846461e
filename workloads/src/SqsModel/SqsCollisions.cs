using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.SqsModel;

/// <summary>The SQS requests that can conflict.</summary>
internal static class SqsCollisions
{
    public static CollisionTable Table { get; } = new(RaceTable.ReadShipped(RequestTable.Sqs), ServiceCollisions.Create)
    {
        IllegalNames = [NameSet.Empty, NameSet.Unicode, NameSet.Binary, NameSet.Long],
        FindReceipt = completion => SqsApi.Objects(JsonNode.Parse(completion.Value[0][2].Text!)!["Messages"])
            .Select(message => (string?)message["ReceiptHandle"]).FirstOrDefault(),
    };
}
