using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Sqs;

/// <summary>The row layout of SQS queues, which is not upstream's.</summary>
/// <remarks>
/// <c>!sqs|queue|</c> rows hold attributes as JSON. <c>!sqs|message|</c> rows hold JSON, keyed by the BE4
/// length-prefixed queue name and a BE8 message number. <c>!sqs|flight|</c> rows, keyed likewise, track undeleted
/// receives. <c>!sqs|sent|</c> rows keep deduplication ids for five minutes.
/// </remarks>
internal static class QueueRows
{
    private const int NumberBytes = sizeof(ulong);

    public static byte[] Queue(string name) => [.. "!sqs|queue|"u8, .. Encoding.UTF8.GetBytes(name)];

    public static byte[] Message(string queue, ulong number) => [.. Messages(queue), .. Number(number)];

    public static byte[] Flight(string queue, ulong number) => [.. Flights(queue), .. Number(number)];

    public static byte[] LastNumber(string queue) => [.. "!sqs|last|"u8, .. Encoding.UTF8.GetBytes(queue)];

    /// <summary>Returns the row key of the last purge's time and last purged message number.</summary>
    public static byte[] Purged(string queue) => [.. "!sqs|purged|"u8, .. Encoding.UTF8.GetBytes(queue)];

    /// <summary>Returns the row key of the queue's round-robin partition cursor.</summary>
    public static byte[] PartitionCursor(string queue) => [.. "!sqs|turn|"u8, .. Encoding.UTF8.GetBytes(queue)];

    public static byte[] Sent(string queue, string id) => [.. "!sqs|sent|"u8, .. Sized(queue), .. Encoding.UTF8.GetBytes(id)];

    /// <summary>Enumerates a queue's messages in send order, each with its visibility state, if any.</summary>
    public static IEnumerable<(ulong Number, JsonObject Message, Flight? Flight)> All(ReadView view, string queue)
    {
        Dictionary<ulong, Flight> flights = view.Scan(Flights(queue)).ToDictionary(row => NumberOf(row.Key), row => Sqs.Flight.Decode(row.Value));
        return view.Scan(Messages(queue)).Select(row => (NumberOf(row.Key), Json.Parse(row.Value), flights.TryGetValue(NumberOf(row.Key), out Flight flight) ? flight : (Flight?)null));
    }

    public static void Clear(WriteView view, string queue)
    {
        foreach ((byte[] row, _) in view.Read.Scan(Messages(queue)).Concat(view.Read.Scan(Flights(queue))).ToList())
            view.Delete(row);
    }

    /// <summary>Deletes an empty queue and its deduplication ids, so a recreated queue does not inherit them.</summary>
    public static void Remove(WriteView view, string queue)
    {
        foreach ((byte[] row, _) in view.Read.Scan(Sent(queue, "")).ToList())
            view.Delete(row);
        view.Delete(Queue(queue));
    }

    private static byte[] Messages(string queue) => [.. "!sqs|message|"u8, .. Sized(queue)];

    private static byte[] Flights(string queue) => [.. "!sqs|flight|"u8, .. Sized(queue)];

    private static ulong NumberOf(byte[] row) => BinaryPrimitives.ReadUInt64BigEndian(row.AsSpan(^NumberBytes..));

    private static byte[] Number(ulong number)
    {
        var bytes = new byte[NumberBytes];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, number);
        return bytes;
    }

    public static byte[] Sized(string text)
    {
        byte[] name = Encoding.UTF8.GetBytes(text);
        var length = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(length, name.Length);
        return [.. length, .. name];
    }
}
