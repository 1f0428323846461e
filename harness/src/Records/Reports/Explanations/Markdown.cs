using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>Puts a node's or a user's text into Markdown so that it stays text. Control characters become escapes.</summary>
internal static class Markdown
{
    /// <summary>For running text and table cells. An invisible space after an at sign keeps it from mentioning a user.</summary>
    public static string Text(string? text) => string.Concat(OneLine(text).Select(letter => letter switch
    {
        '<' => "&lt;",
        '>' => "&gt;",
        '&' => "&amp;",
        '@' => "@&#8203;",
        '\\' or '`' or '*' or '_' or '[' or ']' or '|' or '~' or '$' or '#' => $"\\{letter}",
        _ => letter.ToString(),
    }));

    /// <summary>A code span. It must not stand in a table, where a bar would end its cell.</summary>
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
