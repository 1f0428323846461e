namespace Elastickv.Jepsen.Harness.Records.Replay;

/// <summary>Formats commands that a user can paste into a POSIX shell.</summary>
internal static class ShellWords
{
    private const string Harmless = "_@%+=:,./-";

    public static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    /// <summary>Quotes a word if a shell would change it. Control characters are escaped, so they never reach a terminal.</summary>
    public static string Quote(string word)
    {
        if (word.Length > 0 && word.All(letter => char.IsAsciiLetterOrDigit(letter) || Harmless.Contains(letter)))
            return word;
        return word.Any(char.IsControl)
            ? $"$'{string.Concat(word.Select(Escape))}'"
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
    }

    private static string Escape(char letter) => letter switch
    {
        '\\' or '\'' => $"\\{letter}",
        _ when char.IsControl(letter) => char.IsAscii(letter) ? $"\\x{(int)letter:x2}" : $"\\u{(int)letter:x4}",
        _ => $"{letter}",
    };
}
