using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: a name given twice in one removal command is counted twice, as in the real elastickv. This corrupts a hash's
/// or set's length. This node needs the true length, so it stores the miscount separately and subtracts it on reads.
/// </summary>
/// <param name="command">The command that removes names.</param>
/// <param name="test">The command that tells whether a name exists.</param>
/// <param name="lengthRow">The key of a collection's length row; null if the names are keys.</param>
internal sealed class NameCountedTwice(string command, string test, Func<byte[], byte[]>? lengthRow = null)
    : Defect($"{command.ToLowerInvariant()}-counts-twice", "U-20")
{
    private const int LengthBytes = sizeof(long), RowBytes = 2 * LengthBytes;

    public override string Summary => lengthRow is null
        ? $"{command} counts a key twice if it is given twice."
        : $"{command} counts a name twice if it is given twice, and the collection's length is wrong from then on.";

    public override Detector FoundBy => new("redis-commands", "redis-model");

    public static NameCountedTwice Keys() => new("DEL", "EXISTS");

    public static NameCountedTwice Fields() => new("HDEL", "HEXISTS", key => KeyLayout.HashMeta(key));

    public static NameCountedTwice Members() => new("SREM", "SISMEMBER", key => KeyLayout.SetMeta(key));

    public override NodeSeams Plant(NodeSeams seams)
    {
        byte[]? prefix = lengthRow?.Invoke([])[..^sizeof(int)];
        seams = seams with { Commands = executor => new Miscounting(executor, command, test, lengthRow, prefix) };
        return prefix is null ? seams : seams with { Reads = store => new WrongLengths(store, prefix) };
    }

    private static long ErrorIn(byte[] row) =>
        row.Length == RowBytes ? BinaryPrimitives.ReadInt64BigEndian(row.AsSpan(LengthBytes)) : 0;

    private static byte[] Encode(long number)
    {
        var bytes = new byte[LengthBytes];
        BinaryPrimitives.WriteInt64BigEndian(bytes, number);
        return bytes;
    }

    /// <summary>
    /// Subtracts the stored miscount from a collection's length. The result is at least 1, since 0 would hide the
    /// collection.
    /// </summary>
    private static byte[]? Misread(byte[]? row, bool isLength) => isLength && row is { Length: RowBytes }
        ? Encode(Math.Max(1, BinaryPrimitives.ReadInt64BigEndian(row) - ErrorIn(row)))
        : row;

    private sealed class Miscounting(
        ICommandExecutor executor, string command, string test, Func<byte[], byte[]>? lengthRow, byte[]? prefix)
        : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            IStoreTransaction keeping = prefix is null
                ? transaction
                : new KeptErrors(transaction, prefix, request.Timestamp);
            if (request.WordsOf(command) is not { Count: > 2 } words)
                return executor.Execute(request, keeping);

            ByteString[] key = lengthRow is null ? [] : [words[1]];
            int extra = words.Skip(1 + key.Length).CountBy(name => name)
                .Where(name => name.Value > 1
                    && executor.Execute(request.With(test, [.. key, name.Key]), transaction).Span.StartsWith(":1"u8))
                .Sum(name => name.Value - 1);
            ReadOnlyMemory<byte> reply = executor.Execute(request, keeping);
            if (extra == 0)
                return reply;
            if (lengthRow?.Invoke(words[1].ToByteArray()) is { } rowKey
                && transaction.Get(rowKey, request.Timestamp) is { } row)
                transaction.Put(rowKey, [.. row.AsSpan(0, LengthBytes), .. Encode(ErrorIn(row) + extra)]);
            long removed = long.Parse(reply.Span[1..^2], CultureInfo.InvariantCulture);
            return Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $":{removed + extra}\r\n"));
        }
    }

    private sealed class KeptErrors(IStoreTransaction transaction, byte[] prefix, ulong now)
        : TransactionDecorator(transaction)
    {
        public override void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0)
        {
            if (userKey.StartsWith(prefix) && Get(userKey, now) is { Length: RowBytes } old)
                base.Put(userKey, [.. value, .. old.AsSpan(LengthBytes)], expireAt);
            else
                base.Put(userKey, value, expireAt);
        }
    }

    private sealed class WrongLengths(ISnapshotStore store, byte[] lengths) : ISnapshotStore
    {
        public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) =>
            Misread(store.Get(userKey, now), userKey.StartsWith(lengths));

        public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now) =>
            store.Scan(prefix, now);

        public IStoreSnapshot OpenSnapshot() => new WrongSnapshot(store.OpenSnapshot(), lengths);
    }

    private sealed class WrongSnapshot(IStoreSnapshot snapshot, byte[] lengths) : IStoreSnapshot
    {
        public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) =>
            Misread(snapshot.Get(userKey, now), userKey.StartsWith(lengths));

        public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now) =>
            snapshot.Scan(prefix, now);

        public void Dispose() => snapshot.Dispose();
    }
}
