using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>Makes text from an input safe to print: it cannot move the cursor, start a line or reverse the text.</summary>
internal static class PrintableText
{
    /// <summary>Replaces every control character, line feeds included, with an escape such as <c>\u001b</c>.</summary>
    public static string Of(string text)
    {
        if (!text.AsSpan().ContainsAnyExceptInRange(' ', '~'))
            return text;
        var printable = new StringBuilder(text.Length);
        foreach (var letter in text)
        {
            if (IsControl(letter))
                printable.Append(CultureInfo.InvariantCulture, $"\\u{(int)letter:x4}");
            else
                printable.Append(letter);
        }

        return printable.ToString();
    }

    /// <summary>Escapes control characters but keeps line feeds.</summary>
    public static string OfLines(string text) => string.Join('\n', text.Split('\n').Select(Of));

    /// <summary>C0 and C1 controls, Unicode's line separators and its bidirectional overrides.</summary>
    private static bool IsControl(char letter) =>
        char.IsControl(letter) || letter is (>= '\u2028' and <= '\u202e') or (>= '\u2066' and <= '\u2069');
}
