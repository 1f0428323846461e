using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A transaction that discards deletes.</summary>
internal sealed class KeptRows(IStoreTransaction transaction) : TransactionDecorator(transaction)
{
    public override void Delete(ReadOnlySpan<byte> userKey)
    {
    }
}
