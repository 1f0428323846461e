using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A transaction that discards all puts and deletes.</summary>
internal sealed class DroppedWrites(IStoreTransaction transaction) : TransactionDecorator(transaction)
{
    public override void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0)
    {
    }

    public override void Delete(ReadOnlySpan<byte> userKey)
    {
    }
}
