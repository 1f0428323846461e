using System.Numerics;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// Writes integers as byte planes, least significant first, after a byte with the plane count. This layout compresses
/// well and decodes quickly in a browser.
/// </summary>
internal static class PackedColumn
{
    public static void Write(Stream stream, ReadOnlySpan<uint> numbers)
    {
        var union = 0u;
        foreach (var number in numbers)
            union |= number;
        var width = (32 - BitOperations.LeadingZeroCount(union) + 7) / 8;
        stream.WriteByte((byte)width);
        var plane = new byte[numbers.Length];
        for (var shift = 0; shift < width * 8; shift += 8)
        {
            for (var i = 0; i < plane.Length; i++)
                plane[i] = (byte)(numbers[i] >> shift);
            stream.Write(plane);
        }
    }
}
