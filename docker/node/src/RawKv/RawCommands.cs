using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.RawKv;

/// <summary>
/// The internal commands behind RawKV. A get returns an empty reply if absent, or a marker byte and the value.
/// </summary>
internal static class RawCommands
{
    public static CommandSpec Get { get; } = new("!raw|get", 2, (ReadView view, Arguments words, RespWriter reply) =>
        reply.Bulk(view.Get(Row(words)) is { } value ? [1, .. value] : Array.Empty<byte>()));

    public static CommandSpec Put { get; } = new("!raw|put", 3, (WriteView view, Arguments words, RespWriter reply) =>
    {
        view.Put(Row(words), words[2]);
        reply.Bulk("1"u8);
    });

    public static CommandSpec Delete { get; } =
        new("!raw|delete", 2, (WriteView view, Arguments words, RespWriter reply) =>
    {
        view.Delete(Row(words));
        reply.Bulk("1"u8);
    });

    /// <summary>
    /// Compare-and-swap: takes a key, expected value (empty for absent) and new value. The reply is empty on a
    /// mismatch.
    /// </summary>
    public static CommandSpec Swap { get; } = new("!raw|swap", 4, (WriteView view, Arguments words, RespWriter reply) =>
    {
        var isExpected = words[2].SequenceEqual(view.Read.Get(Row(words)));
        if (isExpected)
            view.Put(Row(words), words[3]);
        reply.Bulk(isExpected ? "1"u8 : default);
    });

    /// <summary>
    /// Range scan: takes a start key, end key (empty for unbounded) and limit. Returns a
    /// <see cref="RawScanAtResponse"/>.
    /// </summary>
    public static CommandSpec Scan { get; } = new("!raw|scan", 4, (ReadView view, Arguments words, RespWriter reply) =>
    {
        var (prefix, start, end) = (RowOf([]), words[1].ToArray(), words[2].ToArray());
        var shared = RowOf(start.AsSpan(0, start.AsSpan().CommonPrefixLength(end)));
        var pairs =
            from row in view.Scan(shared)
            let key = row.Key[prefix.Length..]
            where key.SequenceCompareTo(start) >= 0 && (end is [] || key.SequenceCompareTo(end) < 0)
            select new RawKVPair { Key = ByteString.CopyFrom(key), Value = ByteString.CopyFrom(row.Value) };
        reply.Bulk(new RawScanAtResponse { Kv = { pairs.Take(BitConverter.ToInt32(words[3])) } }.ToByteArray());
    });

    public static byte[] RowOf(ReadOnlySpan<byte> key) => [.. "!raw|"u8, .. key];

    private static byte[] Row(Arguments words) => RowOf(words[1]);
}
