using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>
/// The Redis stream commands. An entry stores the last id, then the entries in XRANGE format. Only explicit ids and
/// exact trimming are supported, since the others are nondeterministic.
/// </summary>
internal static class StreamCommands
{
    private const int SequenceBits = 64;

    public static CommandSpec[] All { get; } =
    [
        new("XADD", -5, Add) { Options = ["MAXLEN"], Covers = words => ParseId(words[IdIndex(words)], 0) is not null },
        new("XTRIM", -4, Trim) { Covers = words => words.Length == 4 && HasMaxLength(words) },
        CommandSpec.Read("XLEN", 2, call => Entries(call).Count),
        CommandSpec.Read("XRANGE", -4, call => ReadRange(call, isReversed: false)) with { Options = ["COUNT"] },
        CommandSpec.Read("XREVRANGE", -4, call => ReadRange(call, isReversed: true)) with { Options = ["COUNT"] },
        CommandSpec.Read("XREAD", -4, ReadAfter) with
        {
            Keys = ^2..^1,
            Covers = words => words[^3].Equals("STREAMS", StringComparison.OrdinalIgnoreCase)
                && ParseId(words[^1], 0) is not null,
        },
    ];

    private static bool HasMaxLength(ImmutableArray<string> words) =>
        words[2].Equals("MAXLEN", StringComparison.OrdinalIgnoreCase);

    private static int IdIndex(ImmutableArray<string> words) =>
        HasMaxLength(words) && words[3] is not ("~" or "=") ? 4 : 2;

    private static List<OperationValue> Entries(Execution call, string? key = null) =>
        [.. call.Find(key ?? call.Key, RedisEntry.Stream)?.Items.Items!.Value.Skip(1) ?? []];

    private static void Store(Execution call, OperationValue lastId, IEnumerable<OperationValue> entries,
        long maxLength) =>
        call.Store(
            call.Key,
            RedisEntry.Stream,
            OperationValue.Of([lastId, .. entries.TakeLast((int)Math.Min(maxLength, int.MaxValue))]));

    private static RedisReply Add(Execution call)
    {
        var at = IdIndex(call.Words);
        var maxLength = at > 2 ? call.NonNegative(3) : long.MaxValue;
        var (id, fields) = (ParseId(call.Words[at], 0)!.Value, call.Words[(at + 1)..]);
        if (fields.IsEmpty || fields.Length % 2 != 0 || id == 0)
            throw RedisErrorException.Syntax();
        if (call.Find(call.Key, RedisEntry.Stream) is { } stream && id <= ParseId(stream.Items[0].Text!, 0))
            throw new RedisErrorException("ERR The ID specified in XADD is equal or smaller than the top item");
        var text = OperationValue.Of(FormattableString.Invariant($"{id >> SequenceBits}-{id & ulong.MaxValue}"));
        Store(call, text, Entries(call).Append(OperationValue.Of(text, RedisReply.Of(fields).Value)), maxLength);
        return new RedisReply(text);
    }

    private static RedisReply Trim(Execution call)
    {
        var maxLength = call.NonNegative(3);
        if (call.Find(call.Key, RedisEntry.Stream) is not { } stream)
            return 0;
        var entries = Entries(call);
        Store(call, stream.Items[0], entries, maxLength);
        return Math.Max(0, entries.Count - maxLength);
    }

    private static RedisReply ReadRange(Execution call, bool isReversed)
    {
        var first = Bound(call.Words[isReversed ? 3 : 2], isStart: true);
        var last = Bound(call.Words[isReversed ? 2 : 3], isStart: false);
        var count = long.MaxValue;
        for (var i = 4; i < call.Words.Length; i += 2)
            count = call.Option(i) == "COUNT" && i + 1 < call.Words.Length
                ? call.Integer(i + 1) : throw RedisErrorException.Syntax();
        if (call.Find(call.Key, RedisEntry.Stream) is not null && count <= 0)
            return RedisReply.Nil;
        var found = Entries(call).Where(entry => ParseId(entry[0].Text!, 0) is var id && id >= first && id <= last);
        return new RedisReply(
            OperationValue.Of([.. (isReversed ? found.Reverse() : found).Where((_, at) => at < count)]));
    }

    /// <summary>Executes XREAD on one stream. A timeout is modelled as finding no entry.</summary>
    private static RedisReply ReadAfter(Execution call)
    {
        var count = 0L;
        for (var i = 1; i < call.Words.Length - 3; i += 2)
        {
            if (call.Option(i) == "COUNT")
                count = call.Integer(i + 1);
            else if (call.Option(i) != "BLOCK" || call.Integer(i + 1) < 0)
                throw RedisErrorException.Syntax();
        }

        var (key, after) = (call.Words[^2], ParseId(call.Words[^1], 0));
        OperationValue[] found =
        [
            .. Entries(call, key)
                .Where(entry => ParseId(entry[0].Text!, 0) > after)
                .Where((_, at) => count <= 0 || at < count),
        ];
        return found.Length == 0
            ? RedisReply.Nil
            : new RedisReply(OperationValue.Of([OperationValue.Of(OperationValue.Of(key), OperationValue.Of(found))]));
    }

    private static UInt128 Bound(string text, bool isStart)
    {
        if (text is "-" or "+")
            return text == "-" ? UInt128.MinValue : UInt128.MaxValue;
        var isOpen = text.StartsWith('(');
        var id = ParseId(isOpen ? text[1..] : text, isStart ? 0 : ulong.MaxValue);
        if (id is null || (isOpen && id == (isStart ? UInt128.MaxValue : UInt128.MinValue)))
            throw new RedisErrorException("ERR Invalid stream ID specified as stream command argument");
        return !isOpen ? id.Value : isStart ? id.Value + 1 : id.Value - 1;
    }

    private static UInt128? ParseId(string text, ulong defaultSequence)
    {
        var parts = text.Split('-', 2);
        var sequence = defaultSequence;
        return TryParse(parts[0], out var time) && (parts.Length == 1 || TryParse(parts[1], out sequence))
            ? new UInt128(time, sequence)
            : null;

        static bool TryParse(string digits, out ulong value) =>
            ulong.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out value);
    }
}
