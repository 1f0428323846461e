using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A forwarding <c>IStoreTransaction</c> whose members defects override.</summary>
internal abstract class TransactionDecorator(IStoreTransaction transaction) : IStoreTransaction
{
    public ulong CommitTimestamp => transaction.CommitTimestamp;

    public virtual byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) => transaction.Get(userKey, now);

    public virtual IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now) =>
        transaction.Scan(prefix, now);

    public virtual void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0) => transaction.Put(userKey, value, expireAt);

    public virtual void Delete(ReadOnlySpan<byte> userKey) => transaction.Delete(userKey);
}
