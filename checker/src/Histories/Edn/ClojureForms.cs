using System.Buffers;

namespace Elastickv.Jepsen.Checker.Histories.Edn;

/// <summary>
/// Finds the end of a printed Clojure form at any depth without interpreting it, including non-EDN forms such as vars,
/// regular expressions and unreadable objects.
/// </summary>
internal static class ClojureForms
{
    private static readonly SearchValues<byte> Delimiters = SearchValues.Create(" \t\r\n\f,;\"()[]{}"u8);

    /// <summary>The length of the form at the start of a text, with its tags and metadata.</summary>
    /// <exception cref="FormatException">The text ends before the form does.</exception>
    public static int LengthOf(ReadOnlySpan<byte> text)
    {
        var (at, depth, forms) = (0, 0, 1);
        while (forms > 0)
        {
            at = text.Length - text[at..].TrimStart(" \t\r\n\f,"u8).Length;
            if (at == text.Length)
                throw new FormatException("the text ends in the middle of a value");
            var first = text[at];
            if (first is (byte)')' or (byte)']' or (byte)'}' && depth == 0)
                return at > 0 ? at : throw new FormatException($"an unexpected {(char)first}");
            var token = text.Slice(at, TokenLength(text[at..]));
            at += token.Length;
            depth += first is (byte)'(' or (byte)'[' or (byte)'{' ? 1 : first is (byte)')' or (byte)']' or (byte)'}' ? -1 : 0;
            if (depth == 0)
                forms += FormsAfter(token, text[at..]) - 1;
        }

        return at;
    }

    /// <summary>
    /// Returns how many following forms belong to a prefix token: one for a tag or quote, two for <c>^</c> or
    /// <c>#_</c>.
    /// </summary>
    private static int FormsAfter(ReadOnlySpan<byte> token, ReadOnlySpan<byte> rest) => token switch
    {
        [(byte)'^'] or [(byte)'#', (byte)'_'] => 2,
        [(byte)'#', (byte)'\'' or (byte)'#' or (byte)'<', _, ..] => 0,

        // A bare # stands for a value that *print-level* cut off.
        [(byte)'#'] => rest is [(byte)'{' or (byte)'(' or (byte)'"', ..] ? 1 : 0,
        [(byte)'#', ..] or [(byte)'\'' or (byte)'`' or (byte)'@' or (byte)'~'] => 1,
        _ => 0,
    };

    private static int TokenLength(ReadOnlySpan<byte> text) => text switch
    {
        [(byte)'"', ..] => StringLength(text),
        [(byte)'#', (byte)'<', ..] => UnreadableLength(text),
        [(byte)'#', (byte)'_', ..] => 2,
        [(byte)'\\', _, ..] => 2 + WordLength(text[2..]),
        [(byte)'^', ..] => 1,
        _ => Math.Max(1, WordLength(text)),
    };

    private static int WordLength(ReadOnlySpan<byte> text) =>
        text.IndexOfAny(Delimiters) is >= 0 and var end ? end : text.Length;

    private static int StringLength(ReadOnlySpan<byte> text)
    {
        for (var at = 1; at < text.Length; at += text[at] == '\\' ? 2 : 1)
        {
            if (text[at] == '"')
                return at + 1;
        }

        throw new FormatException("the text ends in the middle of a string");
    }

    /// <summary>
    /// Returns the length of an unreadable object such as <c>#&lt;Atom@1f: 5&gt;</c>, allowing for nested ones.
    /// </summary>
    private static int UnreadableLength(ReadOnlySpan<byte> text)
    {
        for (var (at, open) = (2, 1); at < text.Length; at++)
        {
            if (text[at..].StartsWith("#<"u8))
                open++;
            var closes = text[at] == '>' && text[at - 1] is not ((byte)'-' or (byte)'=')
                && (at + 1 == text.Length || text[at + 1] == '>' || Delimiters.Contains(text[at + 1]));
            if (closes && --open == 0)
                return at + 1;
        }

        throw new FormatException("the text ends before a >");
    }
}
