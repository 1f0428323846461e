using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

/// <summary>One simple command of a shell script. The script is only read: nothing in it is run or expanded.</summary>
/// <param name="Words">The program and its arguments, without quotes.</param>
/// <param name="OutputFile">Where its output is redirected to; null if it is not.</param>
internal sealed partial record ShellCommand(IReadOnlyList<string> Words, string? OutputFile)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace;

    public string Program => Path.GetFileName(Words[0]);

    public bool IsSuite => Program == "elastickv-jepsen";

    public bool HasPlaceholder => Words.Skip(1).Any(Placeholder().IsMatch);

    /// <summary>The arguments, with a value that suits every option in place of each placeholder and variable.</summary>
    public string[] Arguments => [.. Words.Skip(1).Select(word => Placeholder().Replace(word, "1"))];

    public static IEnumerable<ShellCommand> Parse(string script)
    {
        var words = new List<string>();
        string? output = null;
        foreach (Match token in Token().Matches(script.Replace("\\\n", " ", StringComparison.Ordinal) + "\n"))
        {
            var word = Quoted().Replace(token.Groups["word"].Value, "${text}");
            if (token.Groups["redirect"].Success)
            {
                output = token.Groups["redirect"].Value == ">" ? word : output;
            }
            else if (token.Groups["word"].Success)
            {
                if (words.Count > 0 || !Prefix().IsMatch(word))
                    words.Add(word);
            }
            else if (words.Count > 0)
            {
                yield return new ShellCommand(words, output);
                (words, output) = ([], null);
            }
        }
    }

    public override string ToString() => string.Join(' ', Words);

    [GeneratedRegex(
        """
        \#.* | [\n;|&()]
        | ((?<redirect>\d?[<>]+&?)\ *)? (?<word>('[^']*' | "(\\.|[^"\\])*" | \$\([^)]*\) | \\. | [^\s'"\\;|&<>()])+)
        """,
        Options,
        matchTimeoutMilliseconds: 5000)]
    private static partial Regex Token();

    [GeneratedRegex("""'(?<text>[^']*)' | "(?<text>(\\.|[^"\\])*)" | \\(?<text>.)""", Options, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Quoted();

    /// <summary>What may stand before a program's name.</summary>
    [GeneratedRegex(@"^(\w+= | (sudo|env|time|exec|if|then|else|do)$)", Options, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Prefix();

    [GeneratedRegex(@"(?<=^|=) ([A-Z][A-Z_]*…? | … | \$.+) $", Options, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Placeholder();
}
