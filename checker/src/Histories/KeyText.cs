using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// How keys are named, so that different ones have different names: numbers, keywords and other words as they are written, and a text as it is,
/// unless it could be taken for one of these: then it stands in quotes. The key 1 is <c>1</c>, and the text "1" is <c>"1"</c>.
/// </summary>
internal static class KeyText
{
    public static string? Of(OperationValue key) => key.IsNil ? null : key.Text is { } text && !key.IsWord ? OfText(text) : key.ToString();

    public static string OfText(string text) => IsPlain(text) ? text : $"\"{text}\"";

    /// <summary>Whether the beginning of a text tells that it can be taken for nothing else; false if that takes a closer look.</summary>
    public static bool IsSurelyPlain(ReadOnlySpan<byte> text) =>
        !text.IsEmpty && (text[0] is >= (byte)'A' and <= (byte)'Z' or (byte)'_' or (>= (byte)'a' and <= (byte)'z' and not ((byte)'t' or (byte)'f' or (byte)'n')))
        && !BeginsAsNamedNumber(text);

    /// <summary>What a key is that has such a name.</summary>
    public static OperationValue Parse(string name)
    {
        if (name.Length > 1 && name[0] == '"')
            return OperationValue.Of(name[1..^1]);
        if (long.TryParse(name, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
            return OperationValue.Of(number);
        return IsPlain(name) ? OperationValue.Of(name) : OperationValue.Of(new Word(name));
    }

    /// <summary>NaN and Infinity are numbers, in capitals or not.</summary>
    private static bool BeginsAsNamedNumber(ReadOnlySpan<byte> text) =>
        text.Length >= 3 && (Ascii.EqualsIgnoreCase(text[..3], "nan"u8) || Ascii.EqualsIgnoreCase(text[..3], "inf"u8));

    private static bool IsPlain(string text) =>
        text.Length > 0 && text[0] is not (':' or '"' or '[') && text is not ("nil" or "true" or "false") && !double.TryParse(text, CultureInfo.InvariantCulture, out _);
}
