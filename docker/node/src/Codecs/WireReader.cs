using System.Buffers.Binary;

namespace Elastickv.Node.Codecs;

/// <summary>Reads big-endian fields written by <see cref="WireWriter"/>.</summary>
/// <param name="malformed">Creates the exception for truncated or trailing data.</param>
internal ref struct WireReader(ReadOnlySpan<byte> data, Func<string, Exception> malformed)
{
    private readonly ReadOnlySpan<byte> _data = data;

    public int Position { get; private set; }

    public readonly int Remaining => _data.Length - Position;

    public byte Byte() => Take(1)[0];

    public ushort UInt16() => BinaryPrimitives.ReadUInt16BigEndian(Take(sizeof(ushort)));

    public uint UInt32() => BinaryPrimitives.ReadUInt32BigEndian(Take(sizeof(uint)));

    public ulong UInt64() => BinaryPrimitives.ReadUInt64BigEndian(Take(sizeof(ulong)));

    /// <summary>Reads bytes prefixed with a 32-bit length.</summary>
    public ReadOnlySpan<byte> Bytes()
    {
        var length = UInt32();
        return length <= (uint)Remaining ? Take((int)length) : throw malformed($"a field of {length} bytes, {Remaining} are left");
    }

    public readonly void End()
    {
        if (Remaining > 0)
            throw malformed($"{Remaining} trailing bytes");
    }

    private ReadOnlySpan<byte> Take(int length)
    {
        if (length > Remaining)
            throw malformed("payload ends early");
        Position += length;
        return _data.Slice(Position - length, length);
    }
}
