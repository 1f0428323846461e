using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Rows;

internal static class PrintableKey
{
    private const int MaximumLength = 200;

    /// <summary>Formats up to 200 bytes of a key, escaping non-printable ones as <c>\x1f</c>.</summary>
    public static string Of(ReadOnlySpan<byte> key)
    {
        var text = new StringBuilder(key.Length);
        foreach (var value in key[..Math.Min(key.Length, MaximumLength)])
            _ = value is >= 0x20 and < 0x7F ? text.Append((char)value) : text.Append($"\\x{value:x2}");
        return text.ToString();
    }
}
