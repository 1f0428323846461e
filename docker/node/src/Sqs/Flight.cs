using System.Buffers.Binary;

namespace Elastickv.Node.Sqs;

/// <summary>
/// The visibility deadline and receipt token of an in-flight or delayed SQS message, stored as BE8 each.
/// </summary>
/// <param name="VisibleMs">Unix milliseconds.</param>
/// <param name="Receipt">The commit timestamp of the last receive; 0 if the message is only delayed.</param>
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
