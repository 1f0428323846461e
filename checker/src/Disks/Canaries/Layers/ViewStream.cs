using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>An in-memory stream that records whether a read was attempted past its end.</summary>
internal sealed class ViewStream(byte[] bytes) : ReadOnlyStream
{
    private int _position;

    public bool IsExhausted { get; private set; }

    public override int Read(Span<byte> buffer)
    {
        var count = Math.Min(buffer.Length, bytes.Length - _position);
        IsExhausted |= count == 0 && !buffer.IsEmpty;
        bytes.AsSpan(_position, count).CopyTo(buffer);
        _position += count;
        return count;
    }
}
