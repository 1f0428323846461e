using System.Buffers;

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Scans the tokens of compact JSON. A failed scan does not advance the position.</summary>
internal static class Token
{
    /// <summary>The most decimal digits that always fit in 62 bits.</summary>
    private const int MaxDigits = 18;

    /// <summary>The bytes that stop a fast string scan: quote, backslash and anything but printable ASCII.</summary>
    private static readonly SearchValues<byte> NotPlain = SearchValues.Create([.. Enumerable.Range(0, 256).Where(one => one is < 0x20 or >= 0x7f or '"' or '\\').Select(one => (byte)one)]);

    public static bool Take(ReadOnlySpan<byte> text, ref int at, byte expected)
    {
        if (at >= text.Length || text[at] != expected)
            return false;
        at++;
        return true;
    }

    public static bool TakeNull(ReadOnlySpan<byte> text, ref int at)
    {
        if (!text[at..].StartsWith("null"u8))
            return false;
        at += 4;
        return true;
    }

    /// <summary>Scans a quoted string of printable ASCII without escapes.</summary>
    public static bool TryText(ReadOnlySpan<byte> text, ref int at, out ReadOnlySpan<byte> found)
    {
        found = default;
        if (at >= text.Length || text[at] != '"')
            return false;
        var rest = text[(at + 1)..];
        var length = rest.IndexOfAny(NotPlain);
        if (length < 0 || rest[length] != '"')
            return false;
        found = rest[..length];
        at += length + 2;
        return true;
    }

    /// <summary>Scans an unsigned integer without a fraction or exponent.</summary>
    public static bool TryNumber(ReadOnlySpan<byte> text, ref int at, out long number)
    {
        number = 0;
        var end = at;
        while (end < text.Length && (uint)(text[end] - '0') is var digit and <= 9 && end - at <= MaxDigits)
        {
            number = (number * 10) + digit;
            end++;
        }

        var digits = end - at;
        if (digits is 0 or > MaxDigits || (text[at] == '0' && digits > 1) || end == text.Length || text[end] is not ((byte)',' or (byte)']' or (byte)'}'))
            return false;
        at = end;
        return true;
    }
}
