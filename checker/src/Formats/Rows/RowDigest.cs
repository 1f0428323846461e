using System.IO.Hashing;

namespace Elastickv.Jepsen.Checker.Formats.Rows;

/// <summary>Short stand-ins for long bytes, for sets and comparisons. They do not hide a secret.</summary>
internal static class RowDigest
{
    public static UInt128 OfKey(StoredRow row) => Of(row.Key.Span);

    public static UInt128 Of(ReadOnlySpan<byte> bytes) => XxHash128.HashToUInt128(bytes);
}
