using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Fits text of any length and content into a few lines of a terminal.</summary>
internal static class TextLayout
{
    public const int Width = 120;

    private const string Gap = " … ";

    /// <summary>The most characters that may be dropped in order to cut at a word boundary.</summary>
    private const int LongestWord = 20;

    /// <summary>The width of the terminal that shows the output; null for a file or a pipe.</summary>
    internal static int? TerminalWidth { get; set; }

    /// <summary>The wrap width: the terminal's, up to <c>Width</c>.</summary>
    internal static int Columns => Math.Min(TerminalWidth ?? Width, Width);

    /// <summary>Breaks a line between words for a terminal. In a pipe it stays whole, so that grep finds it.</summary>
    internal static List<string> Fit(string line) => TerminalWidth is { } width ? Break(line, width) : [line];

    /// <summary>Converts text to one printable line of at most the given width.</summary>
    public static string Clip(string text, int width = Width) => Shorten(Flatten(text), width);

    /// <summary>
    /// Wraps text after a label with a hanging indent, shortening it to <paramref name="maxLines"/> lines, or
    /// proportionally more on a narrow terminal.
    /// </summary>
    internal static List<string> Wrap(string label, string text, int maxLines)
    {
        var (flat, width) = (Flatten(text), Columns - label.Length);

        // A narrow terminal gets more lines, not less text.
        maxLines = (int)Math.Round(maxLines * (double)Width / Columns);
        for (var length = width * maxLines; ; length -= 4)
        {
            var lines = Break(Shorten(flat, length), width);
            if (lines.Count <= maxLines)
                return [.. lines.Select((line, number) => (number == 0 ? label : new string(' ', label.Length)) + line)];
        }
    }

    /// <summary>Shortens text by eliding its middle, because a Go error ends with its root cause.</summary>
    internal static string Shorten(string text, int length)
    {
        if (text.Length <= length)
            return text;
        var tail = (length - Gap.Length) * 2 / 5;
        var (end, resume) = (Head(text, length - Gap.Length - tail).Length, Head(text, text.Length - tail + 1).Length);
        if (text.LastIndexOf(' ', end) is > 0 and var before && end - before <= LongestWord)
            end = before;
        if (text.IndexOf(' ', resume - 1) is > 0 and var after && after - resume < LongestWord)
            resume = after + 1;
        return string.Concat(text.AsSpan(0, end), Gap, text.AsSpan(resume));
    }

    internal static string Count(int number, string noun) => $"{number} {noun}{(number == 1 ? "" : "s")}";

    private static string Flatten(string text) => PrintableText.Of(text.ReplaceLineEndings(" ").Replace('\t', ' '));

    /// <summary>Returns a prefix of the text without splitting a surrogate pair.</summary>
    private static string Head(string text, int length) => text[..(char.IsHighSurrogate(text[length - 1]) ? length - 1 : length)];

    internal static List<string> Break(string text, int width)
    {
        var lines = new List<string>();
        while (text.Length > width)
        {
            var space = text.LastIndexOf(' ', width);
            var line = space > width / 2 ? text[..space] : Head(text, width);
            lines.Add(line);
            text = text[line.Length..].TrimStart();
        }

        return [.. lines, text];
    }
}
