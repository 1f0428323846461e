using System.Text;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Splits the text of a table into statements: continued lines are joined, and comments are removed.</summary>
internal sealed partial class TableLines
{
    private readonly StringBuilder _text = new();
    private int _number, _indent, _braces;
    private bool _isQuoted, _isHeading;

    [GeneratedRegex(@"\G'(?>(\\'|[^'])*)'(?=[\s|}]|$)", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex SingleQuoted { get; }

    /// <summary>Each statement with the number of its first line.</summary>
    public static IEnumerable<(int Number, string Text)> Read(string text, Predicate<string> isKeyword)
    {
        TableLines? open = null;
        foreach (var (at, whole) in text.Split('\n').Index())
        {
            var line = whole.Trim();
            if (line is "" || (line[0] == '#' && open is not { _isQuoted: true }))
                continue;
            var indent = whole.Length - whole.TrimStart().Length;
            var word = line.Split([' ', '\t'], 2)[0];
            if (open is null || !open.IsContinued(indent, isKeyword(word)))
            {
                if (open is not null)
                    yield return (open._number, open._text.ToString().Trim());
                open = new() { _number = at + 1, _indent = indent, _isHeading = word is "protocol" or "section" };
            }

            open.Append(line);
        }

        if (open is not null)
            yield return (open._number, open._text.ToString().Trim());
    }

    /// <summary>Splits at each separator outside quotes and braces.</summary>
    public static IEnumerable<string> Split(string text, string separator)
    {
        var (scanner, start) = (new TableLines(), 0);
        foreach (var at in scanner.ListUnquoted(text))
        {
            if (at < start || scanner._braces > 0 || !text.AsSpan(at).StartsWith(separator, StringComparison.Ordinal))
                continue;
            yield return text[start..at].Trim();
            start = at + separator.Length;
        }

        yield return text[start..].Trim();
    }

    private bool IsContinued(int indent, bool hasKeyword) =>
        !_isHeading && (hasKeyword ? _isQuoted && indent > _indent : indent > _indent || _braces > 0);

    private void Append(string line)
    {
        var (letters, end) = (line.ToCharArray(), line.Length);
        foreach (var at in ListUnquoted(line).Where(at => line[at] is ' ' or '\t'))
        {
            letters[at] = ' ';
            if (line.AsSpan(at + 1) is ['#', ' ' or '\t', ..])
            {
                end = at;
                break;
            }
        }

        _text.Append(' ').Append(letters, 0, end);
    }

    /// <summary>Lists the positions outside quotes, and keeps count of the open quotes and braces meanwhile.</summary>
    private IEnumerable<int> ListUnquoted(string line)
    {
        for (var at = 0; at < line.Length; at++)
        {
            switch (line[at])
            {
                case '\\':
                    at++;
                    break;
                case '"':
                    _isQuoted = !_isQuoted;
                    break;
                case '\'' when !_isQuoted && SingleQuoted.Match(line, at) is { Success: true } quoted:
                    at += quoted.Length - 1;
                    break;
                case var letter when !_isQuoted:
                    _braces += letter switch { '{' => 1, '}' => -1, _ => 0 };
                    yield return at;
                    break;
            }
        }
    }
}
