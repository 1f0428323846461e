using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// A value that is neither a text nor a whole number of 64 bits, as it is written: a keyword with its colon, <c>true</c>, <c>1.5</c>, a larger
/// number, a symbol. It differs from the text of the same letters.
/// </summary>
internal sealed partial record Word(string Text)
{
    public bool IsKeyword => Text.Length > 1 && Text[0] == ':';

    /// <summary>Whether JSON can say it without quotes.</summary>
    public bool IsJson => Text is "true" or "false" || JsonNumber().IsMatch(Text);

    /// <summary>A keyword without colon and namespace; null for anything else.</summary>
    public string? Name => IsKeyword ? Text[(Text.LastIndexOfAny(NameBegins) + 1)..] : null;

    private static readonly char[] NameBegins = [':', '/'];

    [GeneratedRegex(@"^-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex JsonNumber();
}
