using System.Buffers.Binary;

namespace Elastickv.Node.Sqs;

/// <summary>That a message was received: until when nobody else gets it, and by which receipt it is deleted. BE8 each.</summary>
/// <param name="VisibleMs">Unix milliseconds.</param>
/// <param name="Receipt">The commit timestamp of the last receipt; 0 for a message that is only delayed.</param>
internal readonly record struct Flight(long VisibleMs, ulong Receipt)
{
    public bool IsOver(long nowMs) => VisibleMs <= nowMs;

    public static Flight Decode(ReadOnlySpan<byte> row) => new(BinaryPrimitives.ReadInt64BigEndian(row), BinaryPrimitives.ReadUInt64BigEndian(row[sizeof(long)..]));

    public byte[] Encode()
    {
        var row = new byte[sizeof(long) + sizeof(ulong)];
        BinaryPrimitives.WriteInt64BigEndian(row, VisibleMs);
        BinaryPrimitives.WriteUInt64BigEndian(row.AsSpan(sizeof(long)), Receipt);
        return row;
    }
}
