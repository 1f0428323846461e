using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>Escapes untrusted text for Markdown, including control characters.</summary>
internal static class Markdown
{
    /// <summary>
    /// Escapes text for prose or table cells. A zero-width space after <c>@</c> prevents user mentions.
    /// </summary>
    public static string Text(string? text) => string.Concat(OneLine(text).Select(letter => letter switch
    {
        '<' => "&lt;",
        '>' => "&gt;",
        '&' => "&amp;",
        '@' => "@&#8203;",
        '\\' or '`' or '*' or '_' or '[' or ']' or '|' or '~' or '$' or '#' => $"\\{letter}",
        _ => letter.ToString(),
    }));

    /// <summary>Formats a code span. Not safe in tables, where <c>|</c> would end the cell.</summary>
    public static string Code(string? text)
    {
        var line = OneLine(text);
        var (quote, pad) = (new string('`', LongestRun(line) + 1), line.Contains('`', StringComparison.Ordinal) ? " " : "");
        return $"{quote}{pad}{line}{pad}{quote}";
    }

    /// <summary>A code block whose fence is longer than any run of backticks in it.</summary>
    public static string Block(IEnumerable<string> lines, string language = "")
    {
        const int ShortestFence = 3;
        var content = string.Join('\n', lines.Select(OneLine));
        var fence = new string('`', Math.Max(ShortestFence, LongestRun(content) + 1));
        return $"{fence}{language}\n{content}\n{fence}";
    }

    private static string OneLine(string? text) =>
        PrintableText.Of((text ?? "").ReplaceLineEndings(" ").Replace("\t", "    ", StringComparison.Ordinal));

    private static int LongestRun(string text)
    {
        var (longest, run) = (0, 0);
        foreach (var letter in text)
        {
            run = letter == '`' ? run + 1 : 0;
            longest = Math.Max(longest, run);
        }

        return longest;
    }
}
