using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Parses one protocol's request lines in a table or <c>repro</c> file. See docs/requests.md.</summary>
/// <param name="warn">Receives warnings about syntax that has no effect.</param>
internal sealed class RowReader(RequestTable table, Action<string> warn)
{
    public const string InMulti = "in-multi", InScript = "in-script", HalfClose = "half-close", Exactly = "exactly";

    private const int MaxSleep = 10_000, MaxRepeats = 10_000, MaxConnections = 9, MaxQuoted = 60;
    private const int MaxOperation = 300;

    /// <summary>The last transaction id assigned. Negative, to avoid the ids of randomly generated batches.</summary>
    private int _batch;

    public RequestTable Table => table;

    public TableVariables Variables { get; } = new(table);

    /// <exception cref="FormatException">It is no number from 1 to the maximum.</exception>
    public static int ParseNumber(string keyword, string text, int max) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= max
            ? number
            : throw new FormatException($"{keyword} takes a number: give 1 to {max}");

    /// <summary>
    /// Validates a Redis command line and converts its single quotes to double quotes. Substituted variables are
    /// escaped for double quotes.
    /// </summary>
    public string Requote(string text)
    {
        if (table.Protocol != RequestTable.Redis)
            return text;
        _ = RedisWords.Split(text);
        return RedisWords.UseDoubleQuotes(text);
    }

    /// <summary>Parses a line, expanding its alternatives and repetitions.</summary>
    /// <param name="isReproduction">Whether <c>||</c> and <c>=></c> are operators. In a table they are data.</param>
    /// <exception cref="FormatException">The line is malformed.</exception>
    public IEnumerable<RequestRow> Read(string line, bool isReproduction) =>
        from text in TableReader.Expand(line)
        from turn in Repeat(text).Index()
        select ParseRow(turn.Item, isReproduction) with { Turn = turn.Index + 1 };

    private static IEnumerable<string> Repeat(string row) => TakeNumber(ref row, "repeat", MaxRepeats) is { } count
        ? Enumerable.Range(1, count).Select(turn => row.Replace("${turn}", $"{turn}", StringComparison.Ordinal))
        : [row];

    private static bool Take(ref string text, string word)
    {
        var (first, others) = TableReader.SplitWord(text);
        text = first == word ? others : text;
        return first == word;
    }

    private static int? TakeNumber(ref string text, string word, int max)
    {
        if (!Take(ref text, word))
            return null;
        (var number, text) = TableReader.SplitWord(text);
        return ParseNumber(word, number, max);
    }

    /// <summary>
    /// Splits text at an unquoted separator surrounded by spaces. A semicolon needs only the following space.
    /// </summary>
    private static List<string> Split(string text, string sign)
    {
        var (parts, start) = (new List<string>(), 0);
        foreach (var at in TableLines.Find(text, sign))
        {
            var (begins, end) = (at == 0 || text[at - 1] == ' ', at + sign.Length);
            if (end == text.Length ? !begins : text[end] != ' ' || !(begins || sign == ";"))
                continue;
            parts.Add(text[start..at].Trim());
            start = end;
        }

        return [.. parts, text[start..].Trim()];
    }

    private RequestRow ParseRow(string line, bool isReproduction)
    {
        var (hasTilde, text) = (line.StartsWith('~'), line.TrimStart('~', ' '));
        var mayFail = Take(ref text, "maybe");
        if (!isReproduction)
        {
            var side = ParseSide(text, 0, isReproduction)
                .ConvertAll(one => one with { Varies = hasTilde, MayFail = mayFail || one.HalfCloses });
            return new(table, text, [side]);
        }

        var parts = Split(text, "=>");
        var expected = parts[^1];
        var isExact = parts.Count > 1 && Take(ref expected, Exactly);
        var replies = parts.Count > 1 ? Split(expected, "not") : [];
        if (parts.Count > 2 || replies.Count > 2)
            throw new FormatException("=> or not is repeated: write REQUEST => RIGHT or RIGHT not WRONG");
        var right = replies is [var all, ..] ? Split(all, "or").ConvertAll(ParsePattern) : [];
        if (right.Count > 0 && (hasTilde || (mayFail && isExact)))
            warn($"{(hasTilde ? "~" : "maybe")} means nothing here: list the error among the right replies");
        else if (right.Count > 0 && mayFail)
            right.Add("""{"error":""}""");
        var row = new RequestRow(table, parts[0], ParseRace(parts[0]))
        {
            Right = right,
            Wrong = replies is [_, var wrong] ? Split(wrong, "or").ConvertAll(ParsePattern) : [],
            MayFail = hasTilde || mayFail,
            IsExact = isExact,
        };
        if (table.Protocol == RequestTable.Admin)
            AdminRow.CheckExpectations(row);
        return row;
    }

    private List<List<Request>> ParseRace(string text)
    {
        var sides = Split(text, "||").Select((side, at) => ParseSide(side, at, isReproduction: true)).ToList();
        if (sides.Count > 1 && (table.Protocol == RequestTable.Admin || sides.Exists(side => side[0].HalfCloses)))
            throw new FormatException("admin calls and half-close cannot race: give each request a line of its own");
        return sides.DistinctBy(side => side[0].Connection).Count() == sides.Count
            ? sides
            : throw new FormatException("two sides of the race have one connection: change the number after on");
    }

    private List<Request> ParseSide(string text, int place, bool isReproduction)
    {
        var connection = TakeNumber(ref text, "on", MaxConnections) - 1;
        var halfCloses = Take(ref text, HalfClose);
        var inside = Take(ref text, InMulti) ? Request.Multi : Take(ref text, InScript) ? Request.Script : null;
        var side = (isReproduction || inside is not null ? Split(text, ";") : [text])
            .ConvertAll(one => ParseRequest(one, isReproduction));
        if (halfCloses && (table.Protocol is RequestTable.Redis or RequestTable.Admin || side[0].IsSleep))
            throw new FormatException("half-close takes one HTTP request: name its protocol above");
        if ((side.Count > 1 || inside is not null) && !side.TrueForAll(one => one.IsRedisCommand(table.Protocol)))
            throw new FormatException("only Redis commands can be joined: give this request a line of its own");
        if (connection is not null && table.Protocol != RequestTable.Redis)
            warn("on means nothing here: only Redis rows keep their connections");
        var batch = inside is null ? 0 : --_batch;
        return side.ConvertAll(one =>
            one with { Connection = connection ?? place, HalfCloses = halfCloses, Inside = inside, Batch = batch });
    }

    private Request ParseRequest(string text, bool isReproduction)
    {
        var (operation, arguments) = TableReader.SplitWord(Variables.Resolve(Requote(text)));
        if (operation.Length is 0 or > MaxOperation
            || !operation.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or ':' or '_'))
            throw new FormatException("the row has no operation: begin it with one, such as GET or PutItem");
        var request = new Request(operation, arguments);
        if (request.IsSleep)
        {
            return uint.TryParse(arguments, CultureInfo.InvariantCulture, out var time) && time <= MaxSleep
                ? request
                : throw new FormatException($"SLEEP takes milliseconds: give 0 to {MaxSleep}");
        }

        var sample = Placeholders.FillSample(new RequestDraw(table, new SeededRandom(0)).Fill(request));
        CheckSeparators(Placeholders.FillSample(request).Arguments, isReproduction);
        if (table.Protocol == RequestTable.Admin)
            return AdminRow.Parse(table, request, sample.Arguments);
        if (table.Protocol == RequestTable.Redis)
            _ = RedisWords.Split(sample.Arguments);
        else
            _ = HttpCall.Create(table.Protocol, sample);
        return request;
    }

    /// <summary>
    /// Reports stray separators in arguments: as a warning for Redis, where they are data, and otherwise as an error.
    /// </summary>
    private void CheckSeparators(string arguments, bool isReproduction)
    {
        if (arguments.Contains("${", StringComparison.Ordinal))
            warn("${ is sent as it stands: an alternative may contain placeholders, but no other braces");
        foreach (var sign in RowWriter.Separators.Where(sign => TableLines.Find($" {arguments}", sign).Any()))
        {
            var remedy = sign switch
            {
                " #" => "put a space after it to begin a comment",
                _ when isReproduction => "put spaces around it",
                ";" => $"give each request a row, or begin this one with {InMulti}",
                _ => "move the row to a file for repro",
            };
            if (table.Protocol != RequestTable.Redis)
                throw new FormatException($"{sign.Trim()} means nothing here: {remedy}");
            warn($"{sign.Trim()} is sent as data here: quote it if you mean that, or else {remedy}");
        }
    }

    private string ParsePattern(string text)
    {
        var pattern = table.Protocol == RequestTable.Admin && text == LifeSyntax.Refused
            ? LifeSyntax.RefusedPattern
            : Variables.Resolve(text);
        if (pattern.Contains("${reply:", StringComparison.Ordinal))
            warn("${reply:…} means nothing in a reply: leave that field out");
        return pattern == "null" || ReplyJson.Parse(Placeholders.Replace(pattern, _ => "1")) is not null
            ? pattern
            : throw new FormatException(
                $"the reply '{TextLayout.Clip(text, MaxQuoted)}' is not JSON, or is nested over 64 deep: "
                + "write \"OK\", 1, null or {\"error\":\"TEXT\"}");
    }
}
