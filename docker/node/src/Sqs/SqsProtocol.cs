using Elastickv.Node.AwsJson;
using Reads = System.Collections.Generic.Dictionary<string, System.Func<
    Elastickv.Node.AwsJson.RequestMembers, System.Func<Elastickv.Node.Redis.Data.ReadView, System.Text.Json.Nodes.JsonObject>>>;
using Writes = System.Collections.Generic.Dictionary<string, System.Func<
    Elastickv.Node.AwsJson.RequestMembers, System.Func<Elastickv.Node.Redis.Data.WriteView, System.Text.Json.Nodes.JsonObject>>>;

namespace Elastickv.Node.Sqs;

/// <summary>
/// SQS with FIFO queues, spoken on <c>--sqsAddress</c>. Each profile has its own commands in the log, so that what a
/// replica does with an entry never depends on its own profile.
/// </summary>
internal static class SqsProtocol
{
    private static readonly Reads ReadOperations = new(StringComparer.Ordinal)
    {
        ["ListQueues"] = QueueOperations.List,
        ["GetQueueUrl"] = QueueOperations.Find,
        ["GetQueueAttributes"] = QueueOperations.Describe,
    };

    private static readonly Writes WriteOperations = new(StringComparer.Ordinal)
    {
        ["CreateQueue"] = QueueOperations.Create,
        ["DeleteQueue"] = QueueOperations.Delete,
        ["PurgeQueue"] = QueueOperations.Purge,
        ["SendMessage"] = MessageOperations.Send,
        ["ReceiveMessage"] = MessageOperations.Receive,
        ["DeleteMessage"] = MessageOperations.Delete,
        ["ChangeMessageVisibility"] = MessageOperations.ChangeVisibility,
    };

    public static JsonProtocol<RequestMembers> Requests { get; } =
        Create("sqs", new JsonDialect(SqsErrors.Model), ReadOperations, WriteOperations);

    public static JsonProtocol<RequestMembers> Upstream { get; } = Create(
        "sqs-upstream",
        new UpstreamSqsDialect(),
        new Reads(ReadOperations, StringComparer.Ordinal) { ["GetQueueAttributes"] = UpstreamOperations.Describe },
        new Writes(WriteOperations, StringComparer.Ordinal)
        {
            ["SendMessage"] = UpstreamOperations.Send,
            ["ReceiveMessage"] = UpstreamOperations.Receive,
            ["DeleteMessage"] = UpstreamOperations.Delete,
            ["ChangeMessageVisibility"] = UpstreamOperations.ChangeVisibility,
        });

    private static JsonProtocol<RequestMembers> Create(string name, JsonDialect dialect, Reads reads, Writes writes) =>
        new(name, members => new RequestMembers(members), reads, writes) { Target = "AmazonSQS.", Dialect = dialect };
}
