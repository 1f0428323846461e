using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Converts keys to unambiguous strings. A string is quoted only if it could be mistaken for a number, keyword or list:
/// the number 1 is <c>1</c>, and the string is <c>"1"</c>.
/// </summary>
internal static class KeyText
{
    public static string? Of(OperationValue key) => key.IsNil ? null : key.Text is { } text && !key.IsWord ? OfText(text) : key.ToString();

    public static string OfText(string text) => IsPlain(text) ? text : $"\"{text}\"";

    /// <summary>
    /// Checks quickly, from its first bytes, whether a string key needs no quotes. False means that the full check is
    /// needed.
    /// </summary>
    public static bool IsSurelyPlain(ReadOnlySpan<byte> text) =>
        !text.IsEmpty && (text[0] is >= (byte)'A' and <= (byte)'Z' or (byte)'_' or (>= (byte)'a' and <= (byte)'z' and not ((byte)'t' or (byte)'f' or (byte)'n')))
        && !BeginsAsNamedNumber(text);

    /// <summary>Converts a formatted key back to its value.</summary>
    public static OperationValue Parse(string name)
    {
        if (name.Length > 1 && name[0] == '"')
            return OperationValue.Of(name[1..^1]);
        if (long.TryParse(name, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
            return OperationValue.Of(number);
        return IsPlain(name) ? OperationValue.Of(name) : OperationValue.Of(new Word(name));
    }

    /// <summary>Checks whether a text starts like NaN or Infinity, which parse as numbers in any case.</summary>
    private static bool BeginsAsNamedNumber(ReadOnlySpan<byte> text) =>
        text.Length >= 3 && (Ascii.EqualsIgnoreCase(text[..3], "nan"u8) || Ascii.EqualsIgnoreCase(text[..3], "inf"u8));

    private static bool IsPlain(string text) =>
        text.Length > 0 && text[0] is not (':' or '"' or '[') && text is not ("nil" or "true" or "false") && !double.TryParse(text, CultureInfo.InvariantCulture, out _);
}
