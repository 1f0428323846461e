using System.Buffers;
using System.Net;
using System.Text;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Decodes the doubled quotes of CSV, SQL and YAML, shell quoting, and XML and HTML entities. For speed, only text near
/// an escape is decoded.
/// </summary>
internal static class QuotedText
{
    public const string Csv = "CSV quoting", Sql = "SQL quoting";

    /// <summary>
    /// The number of bytes decoded on each side of an escape: enough for a search needle in a nested encoding.
    /// </summary>
    private const int Reach = SegmentScanner.Overlap / 4;

    private const int LongestEntity = 10;

    private static readonly SearchValues<byte> BeforeField = SearchValues.Create(":=,;([ \t\n"u8);
    private static readonly SearchValues<byte> AfterField = SearchValues.Create(",;)]} \t\r\n"u8);

    private static readonly Quoting[] Quotings =
    [
        new(Csv, "\"\""u8.ToArray(), "\""u8.ToArray()),
        new(Sql, "''"u8.ToArray(), "'"u8.ToArray()),
        new("shell quoting", @"'\''"u8.ToArray(), "'"u8.ToArray()),
        new("shell quoting", "'\"'\"'"u8.ToArray(), "'"u8.ToArray()),
        new("XML entities", "&"u8.ToArray(), Plain: null),
    ];

    public static void Decode(ReadOnlySpan<byte> run, IViewSink sink)
    {
        // A search for one byte is several times faster than one for a mark, and most logs have only double quotes.
        var hasSingleQuote = run.Contains((byte)'\'');
        foreach (var quoting in Quotings)
        {
            if (quoting.Mark[0] == '\'' && !hasSingleQuote)
                continue;
            for (var next = Find(run, 0, quoting); next >= 0;)
            {
                var (first, last) = (next, next);
                while ((next = Find(run, last + quoting.Mark.Length, quoting)) >= 0 && next - last <= 2 * Reach)
                    last = next;
                var start = Math.Max(0, first - Reach);
                Decode(run[start..Math.Min(run.Length, last + Reach)], start, quoting, sink);
            }
        }
    }

    /// <summary>The next place where a character is quoted, or -1.</summary>
    private static int Find(ReadOnlySpan<byte> run, int from, Quoting quoting)
    {
        for (; run[from..].IndexOf(quoting.Mark) is >= 0 and var found; from += quoting.Mark.Length)
        {
            from += found;
            if (quoting.Plain is null ? NeedsDecoding(run[from..]) : !IsEmptyField(run, from, quoting.Mark.Length))
                return from;
        }

        return -1;
    }

    /// <summary>
    /// Checks whether two quotes are an empty string between separators, as is common in JSON and logfmt.
    /// </summary>
    private static bool IsEmptyField(ReadOnlySpan<byte> run, int at, int length) =>
        length == 2 && at > 0 && at + length < run.Length
        && BeforeField.Contains(run[at - 1]) && AfterField.Contains(run[at + length]);

    /// <summary>
    /// Checks whether the text starts with an XML entity other than the single-byte numeric ones that
    /// <see cref="SignText"/> decodes.
    /// </summary>
    private static bool NeedsDecoding(ReadOnlySpan<byte> text) =>
        Entity(text, out _) is { } character && (text[1] != '#' || character[0] > byte.MaxValue);

    private static void Decode(ReadOnlySpan<byte> text, int offset, Quoting quoting, IViewSink sink)
    {
        var view = ArrayPool<byte>.Shared.Rent(text.Length);
        var length = 0;
        while (text.IndexOf(quoting.Mark) is >= 0 and var at)
        {
            text[..at].CopyTo(view.AsSpan(length));
            length += at;
            text = text[at..];
            length += Unquote(text, quoting, view.AsSpan(length), out var taken);
            text = text[taken..];
        }

        text.CopyTo(view.AsSpan(length));
        sink.Take(view.AsSpan(0, length + text.Length), offset, quoting.Name);
        ArrayPool<byte>.Shared.Return(view);
    }

    /// <summary>Decodes the escape at the start of the text and returns the number of bytes written.</summary>
    private static int Unquote(ReadOnlySpan<byte> text, Quoting quoting, Span<byte> target, out int taken)
    {
        if (quoting.Plain is null && Entity(text, out taken) is { } character)
            return Encoding.UTF8.GetBytes(character, target);
        var plain = quoting.Plain ?? quoting.Mark;
        plain.CopyTo(target);
        taken = quoting.Mark.Length;
        return plain.Length;
    }

    /// <summary>The character of the entity at the start of a text, or null.</summary>
    private static string? Entity(ReadOnlySpan<byte> text, out int length)
    {
        length = text[..Math.Min(text.Length, LongestEntity)].IndexOf((byte)';') + 1;
        if (length < "&lt;".Length || text[1..length].Contains((byte)'&'))
            return null;
        var character = WebUtility.HtmlDecode(Encoding.Latin1.GetString(text[..length]));
        return character.Length < length ? character : null;
    }

    /// <param name="Mark">How the character is written.</param>
    /// <param name="Plain">The character; null where the mark only begins an entity.</param>
    private sealed record Quoting(string Name, byte[] Mark, byte[]? Plain);
}
