using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Redis.Data;

/// <summary>A transaction that buffers writes until <c>Flush</c>. Reads see the buffered writes.</summary>
public sealed class BufferedWrites(IStoreTransaction store) : IStoreTransaction
{
    private static readonly Comparer<byte[]> ByBytes = Comparer<byte[]>.Create((one, other) => one.AsSpan().SequenceCompareTo(other));

    private readonly SortedDictionary<byte[], (byte[]? Value, ulong ExpireAt)> _writes = new(ByBytes);

    public ulong CommitTimestamp => store.CommitTimestamp;

    public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) =>
        _writes.TryGetValue(userKey.ToArray(), out (byte[]? Value, ulong ExpireAt) write) ? Visible(write, now) : store.Get(userKey, now);

    public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now)
    {
        var rows = new SortedDictionary<byte[], byte[]>(ByBytes);
        foreach ((byte[] key, byte[] value) in store.Scan(prefix, now))
            rows[key] = value;
        foreach ((byte[] key, (byte[]? Value, ulong ExpireAt) write) in _writes)
        {
            if (!key.AsSpan().StartsWith(prefix.Span))
                continue;
            if (Visible(write, now) is { } value)
                rows[key] = value;
            else
                rows.Remove(key);
        }

        return rows;
    }

    public void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0) => _writes[userKey.ToArray()] = (value.ToArray(), expireAt);

    public void Delete(ReadOnlySpan<byte> userKey) => _writes[userKey.ToArray()] = (null, 0);

    public void Flush()
    {
        foreach ((byte[] key, (byte[]? value, ulong expireAt)) in _writes)
        {
            if (value is null)
                store.Delete(key);
            else
                store.Put(key, value, expireAt);
        }

        _writes.Clear();
    }

    private static byte[]? Visible((byte[]? Value, ulong ExpireAt) write, ulong now) => write.ExpireAt != 0 && write.ExpireAt <= now ? null : write.Value;
}
