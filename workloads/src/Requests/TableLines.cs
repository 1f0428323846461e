using System.Text;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Splits the text of a table into statements: continued lines are joined, and comments are removed.</summary>
internal sealed partial class TableLines
{
    private readonly StringBuilder _text = new();
    private int _number, _indent, _braces;
    private bool _isQuoted, _isHeading, _awaitsCommand;

    [GeneratedRegex(@"\G'(?>(\\'|[^'])*)'(?=[\s|};]|$)", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex SingleQuoted { get; }

    /// <summary>Splits text into statements, each with its starting line number.</summary>
    /// <param name="isKeyword">Null for a reproduction, whose rows begin with no keyword.</param>
    /// <param name="addsArguments">Gets the number and first word of each line that continues a Redis command.</param>
    public static IEnumerable<(int Number, string Text)> Read(
        string text, Predicate<string>? isKeyword, Action<int, string>? addsArguments = null)
    {
        TableLines? open = null;
        var (margin, previous, hasJson) = ((int?)null, 0, false);
        foreach (var (at, whole) in text.Split('\n').Index())
        {
            var line = whole.Trim();
            if (line is "" || (line[0] == '#' && open is not { _isQuoted: true }))
                continue;
            var indent = whole.Length - whole.TrimStart().Length;
            var words = line.Split([' ', '\t'], 3, StringSplitOptions.RemoveEmptyEntries);
            var word = words[0];
            margin ??= indent;

            // A brace in a Redis word need not be closed, and in a reproduction no keyword would end its row.
            var continues = open is { _isHeading: false } && (isKeyword is null
                ? (indent > margin && at == previous + 1) || (hasJson && open._braces > 0)
                    || word is "=>" or "||" or "or" or "not"
                : open.IsContinued(indent, isKeyword(word)));
            if (open is null || !continues)
            {
                if (open is not null)
                    yield return (open._number, open._text.ToString().Trim());
                open = new() { _number = at + 1, _indent = indent, _isHeading = word is "protocol" or "section" };
                if (words is ["protocol", var name, ..])
                    hasJson = !name.Equals(RequestTable.Redis, StringComparison.OrdinalIgnoreCase);
            }
            else if (!hasJson && open is { _isQuoted: false, _braces: 0 } && !open._awaitsCommand)
            {
                addsArguments?.Invoke(at + 1, word);
            }

            open.Append(line);
            previous = at;
        }

        if (open is not null)
            yield return (open._number, open._text.ToString().Trim());
    }

    /// <summary>Returns the positions at which a token occurs outside quotes.</summary>
    public static IEnumerable<int> Find(string text, string sign) => text.Contains(sign, StringComparison.Ordinal)
        ? new TableLines().ListUnquoted(text).Where(at => text.AsSpan(at).StartsWith(sign, StringComparison.Ordinal))
        : [];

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
        hasKeyword ? _isQuoted && indent > _indent : indent > _indent || _braces > 0;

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
        _awaitsCommand = line[..end].TrimEnd().Split(' ')[^1]
            is [.., ';' or '|' or '='] or RowReader.InMulti or RowReader.InScript;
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
