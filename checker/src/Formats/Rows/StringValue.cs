using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Rows;

/// <summary>A Redis string as the store holds it (spec §2.2): key <c>!redis|str|</c> ‖ user key; body FF 01 flags [BE8 expiry in ms] value.</summary>
internal static class StringValue
{
    private const byte HasExpiry = 1;
    private const int ExpirySize = 8;

    private static readonly byte[] KeyPrefix =
        Inventory.Shipped.Layouts.First(layout => layout.Family == RowFamily.RedisString).Bytes;

    public static byte[] EncodeKey(ReadOnlySpan<byte> key) => [.. KeyPrefix, .. key];

    /// <summary>Encodes a value as the row body of a string without expiry.</summary>
    public static byte[] Encode(ReadOnlySpan<byte> value) => [0xFF, 1, 0, .. value];

    /// <summary>Extracts the client's key from a row key. Returns false if the row is not a Redis string.</summary>
    public static bool TryKey(ReadOnlySpan<byte> rowUserKey, out ReadOnlySpan<byte> key)
    {
        key = default;
        if (Inventory.Current.FindLayout(rowUserKey) is not { Family: RowFamily.RedisString } layout)
            return false;
        key = rowUserKey[layout.Prefix.Length..];
        return true;
    }

    /// <summary>
    /// Describes the body's header version if it is not in the format inventory; otherwise returns null.
    /// </summary>
    public static Unlisted? FindUnlisted(ReadOnlySpan<byte> body) =>
        body is [0xFF, > 0 and var version, _, ..] && Versions.Find(Versions.RedisString, version) is null
            ? new Unlisted($"string header version {version}", Versions.Suggest(Versions.RedisString, version))
            : null;

    /// <summary>
    /// Extracts the client's value from a cleartext row body. Returns false if its header is invalid.
    /// </summary>
    public static bool TryValue(ReadOnlySpan<byte> body, out ReadOnlySpan<byte> value)
    {
        value = default;
        if (body.Length < 3 || body[0] != 0xFF || Versions.Find(Versions.RedisString, body[1]) is null)
            return false;
        var start = 3 + ((body[2] & HasExpiry) == 0 ? 0 : ExpirySize);
        if (body.Length < start)
            return false;
        value = body[start..];
        return true;
    }
}
