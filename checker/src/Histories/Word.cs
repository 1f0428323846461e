using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// A literal token other than a string or 64-bit integer, kept as written: a keyword, symbol, boolean or other number.
/// It never equals a string.
/// </summary>
internal sealed partial record Word(string Text)
{
    public bool IsKeyword => Text.Length > 1 && Text[0] == ':';

    /// <summary>Whether the token is a valid JSON boolean or number.</summary>
    public bool IsJson => Text is "true" or "false" || JsonNumber().IsMatch(Text);

    /// <summary>A keyword without colon and namespace; null for anything else.</summary>
    public string? Name => IsKeyword ? Text[(Text.LastIndexOfAny(NameBegins) + 1)..] : null;

    private static readonly char[] NameBegins = [':', '/'];

    [GeneratedRegex(@"^-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex JsonNumber();
}
