using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.SqsModel;

/// <summary>The SQS requests that can conflict.</summary>
internal static class SqsCollisions
{
    private const string Queue = "\"QueueUrl\":\"$group.fifo\"";
    private const string Message = """ "MessageBody":"$canary","MessageGroupId":"$a","MessageDeduplicationId":"$id" """;
    private const string Receipt = "\"ReceiptHandle\":\"$receipt\"";

    private const string Create = """CreateQueue { "QueueName":"$group.fifo","Attributes":{"FifoQueue":"true"} }""";
    private const string Send = $$"""SendMessage { {{Queue}},{{Message}} }""";
    private const string Receive = $$"""ReceiveMessage { {{Queue}},"MaxNumberOfMessages":1,"VisibilityTimeout":30 }""";
    private const string Drain = $$"""ReceiveMessage { {{Queue}},"MaxNumberOfMessages":10,"VisibilityTimeout":30 }""";

    private const string SendBatch = $$"""
        SendMessageBatch { {{Queue}},
          "Entries":[ { "Id":"0",{{Message}} },{ "Id":"1",{{Message}} },{ "Id":"2",{{Message}} } ] }
        """;

    private const string Count = $$"""
        GetQueueAttributes { {{Queue}},
          "AttributeNames":["ApproximateNumberOfMessages","ApproximateNumberOfMessagesNotVisible"] }
        """;

    public static CollisionTable Table { get; } = new(
    [
        new("queue", [Create, Send],
        [
            Send, SendBatch, Receive, Create,
            $$"""SendMessage { {{Queue}},"MessageBody":"$canary","MessageGroupId":"$b","MessageDeduplicationId":"$c" }""",
        ],
        [Drain, Count]),
        new("received", [Create, Send, Send, Receive],
        [
            Send, Receive,
            $$"""DeleteMessage { {{Queue}},{{Receipt}} }""",
            $$"""DeleteMessageBatch { {{Queue}},"Entries":[ { "Id":"0",{{Receipt}} } ] }""",
            $$"""ChangeMessageVisibility { {{Queue}},{{Receipt}},"VisibilityTimeout":0 }""",
            $$"""ChangeMessageVisibilityBatch { {{Queue}},"Entries":[ { "Id":"0",{{Receipt}},"VisibilityTimeout":30 } ] }""",
        ],
        [Drain, Count]),
        new("long-poll", [Create],
        [
            CollisionRow.Passive($$"""ReceiveMessage { {{Queue}},"VisibilityTimeout":30,"WaitTimeSeconds":1 }"""),
            Send, SendBatch,
        ],
        [Count]),
        new($"{CollisionSubject.Lifecycle}-queue", [Create, Send],
            [Send, Receive, Create, $$"""PurgeQueue { {{Queue}} }""", $$"""DeleteQueue { {{Queue}} }"""],
            [Create, Count]),
        new($"{CollisionSubject.Lifecycle}-no-queue", [], [Create], [Send, Count]),
    ],
    ServiceCollisions.Create)
    {
        IllegalNames = [NameSet.Empty, NameSet.Unicode, NameSet.Binary, NameSet.Long],
        FindReceipt = completion => SqsApi.Objects(JsonNode.Parse(completion.Value[0][2].Text!)!["Messages"])
            .Select(message => (string?)message["ReceiptHandle"]).FirstOrDefault(),
    };
}
