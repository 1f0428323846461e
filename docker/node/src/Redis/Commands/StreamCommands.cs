using System.Text;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

/// <summary>Implements the stream commands. XREAD never blocks here; the connection handles BLOCK.</summary>
internal static class StreamCommands
{
    public static CommandSpec[] All { get; } =
    [
        new("xadd", -5, XAdd),
        new("xlen", 2, XLen),
        new("xrange", -4, (view, arguments, reply) => XRange(view, arguments, reply, isReversed: false)),
        new("xrevrange", -4, (view, arguments, reply) => XRange(view, arguments, reply, isReversed: true)),
        new("xread", -4, XRead),
        new("xtrim", -4, XTrim),
    ];

    private static void XAdd(WriteView view, Arguments arguments, RespWriter reply)
    {
        ReadOnlySpan<byte> key = arguments[1];
        int place = 2;
        long most = arguments.Is(place, "MAXLEN"u8) ? Threshold(arguments, ref place) : long.MaxValue;
        if (arguments.Count - place < 3 || (arguments.Count - place) % 2 == 0)
            throw CommandException.WrongArity("xadd");
        StreamMeta old = Keyspace.Open(view, key).OrWrongType(RedisType.Stream) == RedisType.Stream ? Streams.Meta(view.Read, key)!.Value : default;
        StreamId id = NewId(arguments[place], old.Last, view.NowMs);
        byte[][] words = [.. Enumerable.Range(place + 1, arguments.Count - place - 1).Select(word => arguments[word].ToArray())];
        Streams.Add(view, key, new StreamEntry(id, words), old.Length + 1);
        Streams.Trim(view, key, most);
        reply.Bulk(Encoding.ASCII.GetBytes(id.ToString()));
    }

    /// <summary>Generates or validates an XADD id, which must increase even if the clock does not.</summary>
    private static StreamId NewId(ReadOnlySpan<byte> text, StreamId last, long nowMs)
    {
        if (text.SequenceEqual("*"u8))
            return nowMs > last.Ms ? new StreamId(nowMs, 0) : last.Next;
        StreamId id = ParseId(text, 0);
        if (id == StreamId.Least)
            throw new CommandException("ERR The ID specified in XADD must be greater than 0-0");
        return id > last ? id : throw new CommandException("ERR The ID specified in XADD is equal or smaller than the target stream top item");
    }

    private static void XLen(ReadView view, Arguments arguments, RespWriter reply) =>
        reply.Integer(Exists(view, arguments[1]) ? Streams.Meta(view, arguments[1])!.Value.Length : 0);

    private static void XRange(ReadView view, Arguments arguments, RespWriter reply, bool isReversed)
    {
        StreamId from = Bound(arguments[isReversed ? 3 : 2], 0);
        StreamId to = Bound(arguments[isReversed ? 2 : 3], long.MaxValue);
        long count = arguments.Count == 4 ? long.MaxValue : arguments.Count == 6 && arguments.Is(4, "COUNT"u8) ? arguments.Integer(5) : throw CommandException.Syntax();
        List<StreamEntry> entries = Entries(view, arguments[1], from, to);
        if (isReversed)
            entries.Reverse();
        Reply(entries, count, reply);
    }

    private static void XRead(ReadView view, Arguments arguments, RespWriter reply)
    {
        (long count, _, int first, int keys) = StreamRead.Parse(arguments);
        var found = new List<(int Key, List<StreamEntry> Entries)>();
        for (int key = first; key < first + keys; key++)
        {
            // "$" is the last entry there is, after which a call that does not wait finds none.
            StreamId after = arguments[key + keys].SequenceEqual("$"u8) ? StreamId.Greatest : ParseId(arguments[key + keys], 0);
            List<StreamEntry> entries = Entries(view, arguments[key], after.Next, StreamId.Greatest);
            if (entries.Count > 0 && after != StreamId.Greatest)
                found.Add((key, entries));
        }

        if (found.Count == 0)
        {
            reply.NullArray();
            return;
        }

        reply.Array(found.Count);
        foreach ((int key, List<StreamEntry> entries) in found)
        {
            reply.Array(2);
            reply.Bulk(arguments[key]);
            Reply(entries, count, reply);
        }
    }

    private static void XTrim(WriteView view, Arguments arguments, RespWriter reply)
    {
        int place = 2;
        long most = arguments.Is(place, "MAXLEN"u8) ? Threshold(arguments, ref place) : throw CommandException.Syntax();
        if (place != arguments.Count)
            throw CommandException.Syntax();
        reply.Integer(Keyspace.Open(view, arguments[1]).OrWrongType(RedisType.Stream) == RedisType.Stream ? Streams.Trim(view, arguments[1], most) : 0);
    }

    /// <summary>Parses <c>MAXLEN [=|~] N</c>. Approximate trimming is treated as exact.</summary>
    private static long Threshold(Arguments arguments, ref int place)
    {
        place++;
        if (place < arguments.Count && (arguments[place].SequenceEqual("~"u8) || arguments[place].SequenceEqual("="u8)))
            place++;
        if (place >= arguments.Count)
            throw CommandException.Syntax();
        long most = arguments.Integer(place++);
        return most >= 0 ? most : throw new CommandException("ERR The MAXLEN argument must be >= 0.");
    }

    private static List<StreamEntry> Entries(ReadView view, ReadOnlySpan<byte> key, StreamId from, StreamId to) =>
        Exists(view, key) ? [.. Streams.Entries(view, key).Where(entry => entry.Id >= from && entry.Id <= to)] : [];

    private static void Reply(List<StreamEntry> entries, long count, RespWriter reply)
    {
        int shown = (int)Math.Clamp(count, 0, entries.Count);
        reply.Array(shown);
        foreach (StreamEntry entry in entries.Take(shown))
        {
            reply.Array(2);
            reply.Bulk(Encoding.ASCII.GetBytes(entry.Id.ToString()));
            reply.Array(entry.Words.Count);
            foreach (byte[] word in entry.Words)
                reply.Bulk(word);
        }
    }

    private static StreamId Bound(ReadOnlySpan<byte> text, long number)
    {
        if (text.SequenceEqual("-"u8))
            return StreamId.Least;
        if (text.SequenceEqual("+"u8))
            return StreamId.Greatest;
        if (!text.StartsWith("("u8))
            return ParseId(text, number);

        // The default number tells the start of a range from its end.
        StreamId excluded = ParseId(text[1..], number);
        if (excluded == (number == 0 ? StreamId.Greatest : StreamId.Least))
            throw new CommandException("ERR invalid ID for the interval");
        return number == 0 ? excluded.Next : excluded.Previous;
    }

    private static StreamId ParseId(ReadOnlySpan<byte> text, long number) =>
        StreamId.TryParse(text, number, out StreamId id) ? id : throw new CommandException("ERR Invalid stream ID specified as stream command argument");

    private static bool Exists(ReadView view, ReadOnlySpan<byte> key) => Keyspace.TypeOf(view, key).OrWrongType(RedisType.Stream) == RedisType.Stream;
}
