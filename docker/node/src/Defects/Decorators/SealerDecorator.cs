using Elastickv.Node.Encryption.Envelopes;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A forwarding <c>IValueSealer</c> whose members defects override.</summary>
internal abstract class SealerDecorator(IValueSealer sealer) : IValueSealer
{
    protected IValueSealer Inner { get; } = sealer;

    public virtual bool IsSealing => Inner.IsSealing;

    public virtual int SealedSize(int valueLength) => Inner.SealedSize(valueLength);

    public virtual int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination) => Inner.Seal(header, rowKey, value, destination);

    public virtual byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) => Inner.Open(header, rowKey, body);

    public virtual bool IsRebadged(ulong expireAt, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) => Inner.IsRebadged(expireAt, rowKey, body);
}
