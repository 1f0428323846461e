using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>Requests for one node, with their right replies. The format is in docs/findings.md.</summary>
internal sealed class RequestFile
{
    private const string HalfClose = "half-close ";
    private const int MaxRounds = 10_000, MaxSleep = 10_000;

    private string _protocol = RequestTable.Redis;

    private RequestFile()
    {
    }

    /// <summary>How often all replies must be right, each time on new names.</summary>
    public int Rounds { get; private set; } = 50;

    public int? Groups { get; private set; }

    public bool IsEncrypted { get; private set; }

    public List<string> NodeArguments { get; } = [];

    public List<RequestRow> Rows { get; } = [];

    public static bool IsPath(string name) => name.EndsWith(".txt", StringComparison.OrdinalIgnoreCase);

    /// <exception cref="MalformedInputException">A line is wrong, or none has an expected reply.</exception>
    public static RequestFile Parse(string text, string source)
    {
        var (file, lines) = (new RequestFile(), text.Replace('\t', ' ').Split('\n'));
        var margin = lines.Where(HasContent).Select(CountIndent).FirstOrDefault();
        for (var at = 0; at < lines.Length; at++)
        {
            var (number, line) = (at + 1, lines[at].Trim());
            if (!HasContent(line))
                continue;
            while (at + 1 < lines.Length && HasContent(lines[at + 1]) && CountIndent(lines[at + 1]) > margin)
                line += $" {lines[++at].Trim()}";
            try
            {
                file.Add(line);
            }
            catch (FormatException failure)
            {
                throw new MalformedInputException(source, number, failure.Message, failure);
            }
        }

        return file.Rows.Exists(row => row.Right.Count > 0)
            ? file
            : throw new MalformedInputException(source, 0, "no reply is checked: end a row with => and its reply");

        static bool HasContent(string line) => line.Trim() is not ("" or ['#', ..]);

        static int CountIndent(string line) => line.Length - line.TrimStart().Length;
    }

    /// <summary>Splits at a word that stands outside quotes.</summary>
    private static List<string> Split(string text, string word)
    {
        var (parts, start, isQuoted, separator) = (new List<string>(), 0, false, $" {word} ");
        text = $" {text} ";
        for (var at = 0; at < text.Length; at += text[at] == '\\' ? 2 : 1)
        {
            isQuoted ^= text[at] == '"';
            if (isQuoted || !text.AsSpan(at).StartsWith(separator, StringComparison.Ordinal))
                continue;
            parts.Add(text[start..at].Trim());
            start = at + separator.Length - 1;
        }

        return [.. parts, text[start..].Trim()];
    }

    private static int ParseNumber(string keyword, string text, int max) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= max
            ? number
            : throw new FormatException($"{keyword} takes a number: give 1 to {max}");

    private static string CheckPattern(string text) => text == "null" || ReplyJson.Parse(text) is not null
        ? text
        : throw new FormatException($"the reply '{text}' is not JSON: write \"OK\", 1, null or {{\"error\":\"TEXT\"}}");

    private void Add(string line)
    {
        switch (TableReader.SplitWord(line))
        {
            case ("rounds", var count):
                Rounds = ParseNumber("rounds", count, MaxRounds);
                break;
            case ("groups", var count):
                Groups = ParseNumber("groups", count, ShardLayout.MaxGroups);
                break;
            case ("node-arg", var argument):
                NodeArguments.Add(argument);
                break;
            case ("encrypted", ""):
                IsEncrypted = true;
                break;
            case ("protocol", var name):
                _protocol = RequestTable.Protocols.Contains(name, StringComparer.Ordinal)
                    ? name
                    : throw new FormatException($"the protocol {name} is unknown: use redis, dynamodb, sqs or s3");
                break;
            default:
                Rows.Add(ParseRow(line));
                break;
        }
    }

    private RequestRow ParseRow(string line)
    {
        var parts = Split(line.TrimStart('~'), "=>");
        var replies = parts.Count > 1 ? Split(parts[1], "not") : [];
        if (parts.Count > 2 || replies.Count > 2)
            throw new FormatException("=> or not is repeated: write REQUEST => RIGHT or RIGHT not WRONG");
        var halfCloses = parts[0].StartsWith(HalfClose, StringComparison.Ordinal);
        var sides = Split(halfCloses ? parts[0][HalfClose.Length..] : parts[0], "||")
            .ConvertAll(side => Split(side, ";").ConvertAll(ParseRequest));
        if (halfCloses && (_protocol == RequestTable.Redis || sides is not [[{ IsSleep: false }]]))
            throw new FormatException("half-close takes one HTTP request: name its protocol above");
        if (sides.Exists(side => side.Count > 1 && !side.TrueForAll(one => RowSender.IsRedis(_protocol, one))))
            throw new FormatException("; joins only Redis commands: give this request a line of its own");
        return new RequestRow(_protocol, parts[0], sides)
        {
            Right = replies is [var right, ..] ? Split(right, "or").ConvertAll(CheckPattern) : [],
            Wrong = replies is [_, var wrong] ? CheckPattern(wrong) : null,
            MayFail = line.StartsWith('~'),
            HalfCloses = halfCloses,
        };
    }

    private Request ParseRequest(string text)
    {
        var (operation, arguments) = TableReader.SplitWord(text);
        if (operation is "" || !operation.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '_'))
            throw new FormatException("a request has no operation: begin it with one, such as GET or PutItem");
        var unknown = Placeholders.List(text)
            .FirstOrDefault(name => !Placeholders.IsLate(name) || name.StartsWith("reply", StringComparison.Ordinal));
        if (unknown is not null)
            throw new FormatException($"${{{unknown}}} is unknown: use ${{ns}}, ${{fill:BYTES}} or ${{noise:BYTES}}");
        var request = new Request(operation, arguments);
        if (request.IsSleep)
            _ = ParseNumber(operation, arguments, MaxSleep);
        else if (_protocol == RequestTable.Redis)
            _ = RedisWords.Split(arguments);
        else
            _ = HttpCall.Create(_protocol, Placeholders.FillSample(request));
        return request;
    }
}
