using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Sqs;

/// <summary>
/// Rows of queues: <c>!sqs|queue|</c> and the name holds its attributes as JSON. Behind <c>!sqs|message|</c>, BE4 length and name of the queue stand BE8 numbers of messages, which hold JSON;
/// <c>!sqs|flight|</c> has the same for those that were received and not yet deleted, and <c>!sqs|sent|</c> the deduplication ids of the last five minutes. The layout is the reference node's
/// own.
/// </summary>
internal static class QueueRows
{
    private const int NumberBytes = sizeof(ulong);

    public static byte[] Queue(string name) => [.. "!sqs|queue|"u8, .. Encoding.UTF8.GetBytes(name)];

    public static byte[] Message(string queue, ulong number) => [.. Messages(queue), .. Number(number)];

    public static byte[] Flight(string queue, ulong number) => [.. Flights(queue), .. Number(number)];

    /// <summary>The number of the last message that was sent.</summary>
    public static byte[] LastNumber(string queue) => [.. "!sqs|last|"u8, .. Encoding.UTF8.GetBytes(queue)];

    /// <summary>When the queue was last purged, and the number of the last message before that.</summary>
    public static byte[] Purged(string queue) => [.. "!sqs|purged|"u8, .. Encoding.UTF8.GetBytes(queue)];

    /// <summary>The partition that the last receive began with.</summary>
    public static byte[] Turn(string queue) => [.. "!sqs|turn|"u8, .. Encoding.UTF8.GetBytes(queue)];

    public static byte[] Sent(string queue, string id) => [.. "!sqs|sent|"u8, .. Sized(queue), .. Encoding.UTF8.GetBytes(id)];

    /// <summary>All messages in the order in which they came, and the flight of each; null if nobody has it.</summary>
    public static IEnumerable<(ulong Number, JsonObject Message, Flight? Flight)> All(ReadView view, string queue)
    {
        Dictionary<ulong, Flight> flights = view.Scan(Flights(queue)).ToDictionary(row => NumberOf(row.Key), row => Sqs.Flight.Decode(row.Value));
        return view.Scan(Messages(queue)).Select(row => (NumberOf(row.Key), Json.Parse(row.Value), flights.TryGetValue(NumberOf(row.Key), out Flight flight) ? flight : (Flight?)null));
    }

    /// <summary>Removes every message of a queue.</summary>
    public static void Clear(WriteView view, string queue)
    {
        foreach ((byte[] row, _) in view.Read.Scan(Messages(queue)).Concat(view.Read.Scan(Flights(queue))).ToList())
            view.Delete(row);
    }

    /// <summary>Removes a queue that is empty, so that another with its name inherits no deduplication id.</summary>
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
