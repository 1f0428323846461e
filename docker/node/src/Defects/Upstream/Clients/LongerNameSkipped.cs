using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: ZREVRANGEBYSCORE omits <c>n987</c> if <c>n98</c> has the same score, because upstream's reverse scan skips
/// all keys that extend the key just returned.
/// </summary>
internal sealed class LongerNameSkipped() : MisreadRows("U-92")
{
    protected override IStoreReader Show(string command, ReadOnlySpan<byte> key, IStoreReader store) =>
        command == "ZREVRANGEBYSCORE" ? new Skipping(store) : store;

    private sealed class Skipping(IStoreReader store) : IStoreReader
    {
        public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) => store.Get(userKey, now);

        public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now)
        {
            byte[]? last = null;
            foreach (var row in store.Scan(prefix, now))
            {
                if (last is not null && row.Key.AsSpan().StartsWith(last))
                    continue;
                last = row.Key;
                yield return row;
            }
        }
    }
}
