using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Sqs;

/// <summary>Imitates upstream's queue purges, attribute changes and partition order.</summary>
internal static class UpstreamQueues
{
    private const long PurgeInterval = 60_000;
    private const uint FnvOffset = 2166136261, FnvPrime = 16777619;

    /// <summary>Implements PurgeQueue, which also clears deduplication ids and invalidates receipts.</summary>
    public static Func<WriteView, JsonObject> Purge(RequestMembers body)
    {
        (Func<WriteView, JsonObject> purge, string queue) = (QueueOperations.Purge(body), QueueOperations.Queue(body));
        return view =>
        {
            if (view.NowMs < (long?)ReadPurge(view.Read, queue)?["time"] + PurgeInterval)
            {
                throw new AwsException(
                    "AWS.SimpleQueueService.PurgeQueueInProgress",
                    "only one PurgeQueue operation on each queue is allowed every 60 seconds");
            }

            JsonObject answer = purge(view);
            foreach ((byte[] row, _) in view.Read.Scan(QueueRows.Sent(queue, "")).ToList())
                view.Delete(row);
            ulong? last = MessageOperations.ReadNumber(view.Read, QueueRows.LastNumber(queue));
            view.Put(
                QueueRows.Purged(queue), Json.Bytes(new JsonObject { ["time"] = view.NowMs, ["last"] = last }).Span);
            return answer;
        };
    }

    public static bool WasPurged(ReadView view, string queue, ulong message) =>
        message <= (ulong?)ReadPurge(view, queue)?["last"];

    /// <summary>Rejects SetQueueAttributes: partitioning is immutable, and other changes are unsupported.</summary>
    public static Func<WriteView, JsonObject> SetAttributes(RequestMembers body) =>
        throw (body.Node("Attributes")!.AsObject().Any(one =>
            one.Key is QueueAttributes.Partitions or QueueAttributes.Scope or QueueAttributes.Limit)
            ? AwsException.Invalid("the partitions of a queue cannot be changed")
            : SqsErrors.Unsupported("changes of attributes"));

    /// <summary>
    /// Advances the queue's round-robin partition cursor, and returns a function that ranks message groups by
    /// partition, starting at the cursor.
    /// </summary>
    public static Func<string, ulong> RotatePartitions(WriteView view, string queue, JsonObject attributes)
    {
        var partitions = (ulong)QueueAttributes.CountPartitions(attributes);
        if (partitions == 1)
            return _ => 0;
        ulong first = ((MessageOperations.ReadNumber(view.Read, QueueRows.PartitionCursor(queue)) ?? 0) + 1) % partitions;
        view.Put(QueueRows.PartitionCursor(queue), Encoding.ASCII.GetBytes(MessageOperations.Hex(first)));
        return group => (Hash(group) + partitions - first) % partitions;
    }

    private static uint Hash(string group) =>
        Encoding.UTF8.GetBytes(group).Aggregate(FnvOffset, (hash, part) => unchecked((hash ^ part) * FnvPrime));

    private static JsonObject? ReadPurge(ReadView view, string queue) =>
        view.Get(QueueRows.Purged(queue)) is { } row ? Json.Parse(row) : null;
}
