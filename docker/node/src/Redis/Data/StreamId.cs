using System.Buffers.Binary;
using System.Globalization;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Data;

/// <summary>The id of an entry of a stream, <c>MS-NUMBER</c>.</summary>
/// <param name="Ms">Unix milliseconds.</param>
/// <param name="Number">The sequence number within the millisecond.</param>
public readonly record struct StreamId(long Ms, long Number) : IComparable<StreamId>
{
    public const int Bytes = 16;

    public static StreamId Least => default;

    public static StreamId Greatest => new(long.MaxValue, long.MaxValue);

    public StreamId Next => Number == long.MaxValue ? new StreamId(Ms + 1, 0) : this with { Number = Number + 1 };

    public StreamId Previous => Number == 0 ? new StreamId(Ms - 1, long.MaxValue) : this with { Number = Number - 1 };

    /// <param name="text">The id; its number may be left out.</param>
    /// <param name="number">The sequence number to use if omitted.</param>
    public static bool TryParse(ReadOnlySpan<byte> text, long number, out StreamId id)
    {
        int dash = text.IndexOf((byte)'-');
        id = default;
        if (!RespInteger.TryParse(dash < 0 ? text : text[..dash], out long ms) || ms < 0)
            return false;
        if (dash >= 0 && (!RespInteger.TryParse(text[(dash + 1)..], out number) || number < 0))
            return false;
        id = new StreamId(ms, number);
        return true;
    }

    public static StreamId Read(ReadOnlySpan<byte> stored) => new(BinaryPrimitives.ReadInt64BigEndian(stored), BinaryPrimitives.ReadInt64BigEndian(stored[8..]));

    public void Write(Span<byte> target)
    {
        BinaryPrimitives.WriteInt64BigEndian(target, Ms);
        BinaryPrimitives.WriteInt64BigEndian(target[8..], Number);
    }

    public int CompareTo(StreamId other) => (Ms, Number).CompareTo((other.Ms, other.Number));

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Ms}-{Number}");

    public static bool operator <(StreamId left, StreamId right) => left.CompareTo(right) < 0;

    public static bool operator <=(StreamId left, StreamId right) => left.CompareTo(right) <= 0;

    public static bool operator >(StreamId left, StreamId right) => left.CompareTo(right) > 0;

    public static bool operator >=(StreamId left, StreamId right) => left.CompareTo(right) >= 0;
}
