using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Checker.Histories.Edn;

internal static class EdnStrings
{
    private const int EscapedDigits = 4;

    /// <param name="text">The bytes between the quotes.</param>
    /// <exception cref="FormatException">An escape is unknown or broken.</exception>
    public static string Unescape(ReadOnlySpan<byte> text)
    {
        var unescaped = new StringBuilder(text.Length);
        while (text.IndexOf((byte)'\\') is >= 0 and var at)
        {
            unescaped.Append(Encoding.UTF8.GetString(text[..at]));
            text = text[(at + 1)..];
            if (text[0] != 'u')
            {
                unescaped.Append(Escaped(text[0]));
                text = text[1..];
                continue;
            }

            if (text.Length <= EscapedDigits || !ushort.TryParse(text[1..(EscapedDigits + 1)], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var unit))
                throw new FormatException("a string has a broken escape");
            unescaped.Append((char)unit);
            text = text[(EscapedDigits + 1)..];
        }

        return unescaped.Append(Encoding.UTF8.GetString(text)).ToString();
    }

    private static char Escaped(byte character) => character switch
    {
        (byte)'n' => '\n',
        (byte)'t' => '\t',
        (byte)'r' => '\r',
        (byte)'b' => '\b',
        (byte)'f' => '\f',
        (byte)'"' or (byte)'\\' or (byte)'/' => (char)character,
        _ => throw new FormatException("a string has an unknown escape"),
    };
}
