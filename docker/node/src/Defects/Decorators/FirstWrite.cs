using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A transaction that discards every put after the first.</summary>
internal sealed class FirstWrite(IStoreTransaction transaction) : TransactionDecorator(transaction)
{
    private bool _hasWritten;

    public override void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0)
    {
        if (!_hasWritten)
            base.Put(userKey, value, expireAt);
        _hasWritten = true;
    }
}
