using System.Buffers.Binary;

namespace Elastickv.Node.Redis.Data;

/// <summary>A stream's highest id ever assigned, and its current entry count.</summary>
public readonly record struct StreamMeta(StreamId Last, long Length)
{
    private const int Bytes = StreamId.Bytes + sizeof(long);

    public static StreamMeta Parse(ReadOnlySpan<byte> stored) => stored.Length == Bytes
        ? new StreamMeta(StreamId.Read(stored), BinaryPrimitives.ReadInt64BigEndian(stored[StreamId.Bytes..]))
        : throw new CorruptValueException($"stream meta of {stored.Length} bytes");

    public byte[] ToBytes()
    {
        var stored = new byte[Bytes];
        Last.Write(stored);
        BinaryPrimitives.WriteInt64BigEndian(stored.AsSpan(StreamId.Bytes), Length);
        return stored;
    }
}
