using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Reads the shipped tables, and users' additions to them.</summary>
internal sealed partial class TableReader
{
    private const int MaxRowsPerLine = 1000, MaxSleep = 10_000;

    private RequestTable? _table;
    private RequestSection? _section;

    public List<RequestTable> Tables { get; } = [];

    [GeneratedRegex(@"\$\{(?<all>[^{}|]*\|[^{}]*)\}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Alternatives { get; }

    public static TableReader ReadShipped()
    {
        var reader = new TableReader();
        foreach (var name in RequestTable.Protocols.Select(protocol => $"requests/{protocol}.txt"))
        {
            using var text = new StreamReader(typeof(TableReader).Assembly.GetManifestResourceStream(name)!);
            reader.Add(name, text.ReadToEnd());
        }

        return reader;
    }

    /// <exception cref="MalformedInputException">A line is wrong.</exception>
    public void Add(string source, string text)
    {
        (_table, _section) = (null, null);
        var lines = text.Split('\n');
        for (var at = 0; at < lines.Length; at++)
        {
            var (number, line) = (at + 1, lines[at].Trim());
            if (line is "" or ['#', ..])
                continue;
            while (at + 1 < lines.Length && lines[at + 1].StartsWith(' '))
                line += $" {lines[++at].Trim()}";
            try
            {
                AddLine(line);
            }
            catch (FormatException failure)
            {
                throw new MalformedInputException(source, number, failure.Message, failure);
            }
        }
    }

    private static (string Word, string Others) SplitWord(string text) =>
        text.Split(' ', 2, StringSplitOptions.TrimEntries) is [var word, var others] ? (word, others) : (text, "");

    private static IEnumerable<string> Expand(string row) => Alternatives.Match(row) is { Success: true } match
        ? match.Groups["all"].Value.Split('|', StringSplitOptions.TrimEntries)
            .SelectMany(one => Expand(row[..match.Index] + one + row[(match.Index + match.Length)..]))
        : [row];

    private static void CheckVariables(RequestTable table, string text)
    {
        if (Placeholders.List(text).FirstOrDefault(one => !table.Choices.ContainsKey(one) && !Placeholders.IsLate(one))
            is { } unknown)
            throw new FormatException($"${{{unknown}}} is not defined: define it above with let, or see docs/twins.md");
    }

    private static Request ParseRow(RequestTable table, string row)
    {
        CheckVariables(table, row);
        var (operation, arguments) = SplitWord(row.TrimStart('~', ' '));
        if (operation is ""
            || !operation.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or ':' or '_'))
            throw new FormatException("the row has no operation: begin it with one, such as GET or PutItem");
        var request = new Request(operation, arguments) { Varies = row.StartsWith('~') };
        if (request.IsSleep)
        {
            return uint.TryParse(arguments, CultureInfo.InvariantCulture, out var time) && time <= MaxSleep
                ? request
                : throw new FormatException($"SLEEP takes milliseconds: give 0 to {MaxSleep}");
        }

        var sample = Placeholders.FillSample(new RequestDraw(table, new SeededRandom(0)).Fill(request));
        if (table.Protocol == RequestTable.Redis)
            _ = RedisWords.Split(sample.Arguments);
        else
            _ = HttpCall.Create(table.Protocol, sample);
        return request;
    }

    private void AddLine(string line)
    {
        var (keyword, rest) = SplitWord(line);
        if (keyword == "protocol" && RequestTable.Protocols.Contains(rest))
        {
            if (!Tables.Exists(one => one.Protocol == rest))
                Tables.Add(new RequestTable(rest));
            (_table, _section) = (Tables.Find(one => one.Protocol == rest), null);
            return;
        }

        if (keyword == "protocol" || _table is not { } table)
            throw new FormatException("no protocol is named: write protocol redis, dynamodb, sqs or s3");
        switch (keyword)
        {
            case "section":
                table.Sections.TryAdd(rest, new RequestSection());
                _section = table.Sections[rest];
                break;
            case "let" or "pin":
                if (rest.Split('=', 2, StringSplitOptions.TrimEntries) is not [var name, var choices])
                    throw new FormatException($"the choices are missing: write {keyword} NAME = ONE | ANOTHER");
                CheckVariables(table, choices);
                if (table.Protocol == RequestTable.Redis)
                    Array.ForEach(choices.Split(" | "), choice => RedisWords.Split(choice));
                if (Placeholders.IsLate(name) || !table.Choices.TryAdd(name, choices.Split(" | ")))
                    throw new FormatException($"{name} is already defined: choose another name");
                table.Rules.Add((keyword, name));
                break;
            case "ignore" or "shared" or "sort" or "sort-pairs" or "round" or "multi" or "script":
                var names = rest.Split(' ', StringSplitOptions.RemoveEmptyEntries);
                table.Rules.UnionWith(names.Select(one => (keyword, one)));
                break;
            case "first" or "any" or "last":
                var section = _section ?? throw new FormatException("the row has no section: write section NAME above");
                var rows = Expand(rest).Take(MaxRowsPerLine + 1).ToList();
                if (rows.Count > MaxRowsPerLine)
                    throw new FormatException($"the line makes over {MaxRowsPerLine} rows: draw some parts with let");
                var target = keyword switch { "first" => section.First, "any" => section.Any, _ => section.Last };
                target.AddRange(rows.Select(row => ParseRow(table, row)));
                break;
            default:
                throw new FormatException($"{keyword} is not a keyword: begin a row with first, any or last");
        }
    }
}
