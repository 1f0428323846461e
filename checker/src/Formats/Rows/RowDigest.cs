using System.IO.Hashing;

namespace Elastickv.Jepsen.Checker.Formats.Rows;

/// <summary>Computes non-cryptographic 128-bit hashes of keys and values, for sets and comparisons.</summary>
internal static class RowDigest
{
    public static UInt128 OfKey(StoredRow row) => Of(row.Key.Span);

    public static UInt128 Of(ReadOnlySpan<byte> bytes) => XxHash128.HashToUInt128(bytes);
}
