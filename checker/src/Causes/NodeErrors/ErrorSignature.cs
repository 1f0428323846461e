using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>
/// Reduces a node's error to the words that identify the bug. Go wraps errors, as in <c>failed to serve: apply: unknown
/// key</c>. The outer clauses say how the error was noticed, so only the two innermost ones are kept, without values.
/// </summary>
internal static partial class ErrorSignature
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;
    private const int MaxLength = 4000;
    private const int MaxWords = 14;
    private const int MaxWordLength = 40;

    /// <summary>A number, or a name with a digit in it, such as that of a file.</summary>
    private const string Value = @"[\w./-]*\d[\w./-]*\b";

    /// <summary>Returns the signature of an error, or an empty string if the error has no words.</summary>
    public static string Of(string error)
    {
        var parts = WithoutValues(Innermost(error)).Split(": ");
        var clauses = parts
            .Select((part, index) => (Clause: Parse(part), IsLast: index == parts.Length - 1))
            .Where(part => part.Clause.ProseWords >= (part.IsLast ? 1 : 2))
            .Select(part => part.Clause)
            .ToList();
        if (clauses.Exists(clause => !clause.IsAboutStopping))
            clauses.RemoveAll(clause => clause.IsAboutStopping);
        return clauses switch
        {
            // A long, fixed last clause is a sentinel error that several checks share. The clause before names the check.
            [.., { HasValues: true } check, { Words.Count: > MaxWords }] => check.Text,
            [.., var outer, var inner] => $"{outer.Text}: {inner.Text}",
            [var only] => only.Text,
            _ => Parse(string.Join(' ', parts)).Text,
        };
    }

    /// <summary>Checks whether a signature's last clause has as many words as are kept of one.</summary>
    public static bool MayBeCut(string signature) => signature.Split(": ")[^1].Split(' ').Length == MaxWords;

    /// <summary>Formats a signature for display, inserting N where the original error has a number.</summary>
    public static string AddPlaceholders(string signature, string error)
    {
        const string Numbers = $"(?:,? {Value},?)*";
        var timeout = TimeSpan.FromMilliseconds(Timeout);
        return string.Join(": ", signature.Split(": ").Select(clause =>
        {
            var pattern = string.Join(",? ", clause.Split(' ').Select(word => Regex.Escape(word) + Numbers));
            var match = Regex.Match(error, pattern, Options, timeout);
            return match.Success ? Number().Replace(match.Value, " N").TrimEnd(',') : clause;
        }));
    }

    /// <summary>Removes what a logger or gRPC has put around an error.</summary>
    public static string Innermost(string line)
    {
        var text = TimeStamp().Replace(Colour().Replace(line.Length > MaxLength ? line[..MaxLength] : line, ""), "");
        if (ErrorAttribute().Match(text) is { Success: true } attribute)
            text = attribute.Groups["error"].Value.Replace("\\\"", "\"", StringComparison.Ordinal);
        text = text.Split(["\\n", "\n"], 2, StringSplitOptions.None)[0];
        return Transport().Replace(ProtobufSpaces.Normalize(text), "").Trim();
    }

    /// <summary>Whether a line begins as Go's log package begins its lines.</summary>
    public static bool HasTimeStamp(string line) => TimeStamp().IsMatch(line);

    /// <summary>
    /// Replaces quoted and bracketed text with <c>0</c>, which marks the clause as containing values.
    /// </summary>
    private static string WithoutValues(string text) => Bracketed().Replace(Bracketed().Replace(Quoted().Replace(text, "0"), " 0"), " 0");

    private static Clause Parse(string text)
    {
        var (words, prose) = (new List<string>(), 0);
        foreach (var token in Advice().Replace(text, "").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
        {
            var assignment = token.IndexOf('=', StringComparison.Ordinal);
            var isAttribute = assignment > 0 && char.IsLetterOrDigit(token[assignment - 1]);
            var word = (isAttribute ? token[..assignment] : token).Trim(',', '.', ':');
            if (word is "<" or "<=" or ">" or ">=" && words.Count > 0)
                words.Add(word);
            if (word.Length > MaxWordLength || !word.Any(char.IsLetter) || word.Any(IsPartOfValue))
                continue;
            words.Add(word);
            prose += isAttribute ? 0 : 1;
        }

        return new Clause(words, prose, text.Any(char.IsDigit), LogLines.Stopping.IsMatch(text));
    }

    private static bool IsPartOfValue(char letter) => char.IsDigit(letter) || char.IsControl(letter) || letter is '/' or '|';

    [GeneratedRegex(@"\e\[[\d;]*[A-Za-z]", Options, Timeout)]
    private static partial Regex Colour();

    [GeneratedRegex($" {Value}", Options, Timeout)]
    private static partial Regex Number();

    [GeneratedRegex(@"^[a-z]{0,12}\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(\.\d+)? ?", Options, Timeout)]
    private static partial Regex TimeStamp();

    [GeneratedRegex(@"\berr(or)?=""(?<error>(\\.|[^""\\])*)", Options, Timeout)]
    private static partial Regex ErrorAttribute();

    [GeneratedRegex(@"^(.*rpc error: code = \w+ desc = |ERR )", Options, Timeout)]
    private static partial Regex Transport();

    [GeneratedRegex(@"""[^""]*""|`[^`]*`", Options, Timeout)]
    private static partial Regex Quoted();

    [GeneratedRegex(@"[(\[][^()\[\]]*[)\]]", Options, Timeout)]
    private static partial Regex Bracketed();

    [GeneratedRegex(@"(;| — |\. ).*", Options, Timeout)]
    private static partial Regex Advice();

    private sealed record Clause(List<string> Words, int ProseWords, bool HasValues, bool IsAboutStopping)
    {
        public string Text => string.Join(' ', Words.Take(MaxWords)).TrimEnd('<', '>', '=', ' ');
    }
}
