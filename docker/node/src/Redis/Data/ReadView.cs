using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Redis.Data;

/// <summary>A command's read access to the store, with a fixed time for expiry.</summary>
/// <param name="Now">The time for expiry checks, in HLC units (milliseconds × 2^16).</param>
public readonly record struct ReadView(IStoreReader Store, ulong Now)
{
    private const int LogicalBits = 16;

    /// <summary>The view's time in Unix milliseconds.</summary>
    public long NowMs => (long)(Now >> LogicalBits);

    public byte[]? Get(ReadOnlySpan<byte> storeKey) => Store.Get(storeKey, Now);

    public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(byte[] prefix) => Store.Scan(prefix, Now);
}
