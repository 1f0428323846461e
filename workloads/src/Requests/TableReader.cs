using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Reads the shipped tables, and users' additions to them. It skips the sections of races.</summary>
internal sealed partial class TableReader
{
    private const int MaxRowsPerLine = 1000, MaxRows = 100_000, MaxSleep = 10_000;

    /// <summary>Each set of alternatives at least doubles the rows of its line.</summary>
    private const int MaxAlternations = 9;

    private const string NoSection = "the row has no section: write section NAME above";

    private readonly Dictionary<RequestTable, TableVariables> _variables = [];
    private RequestTable? _table;
    private RequestSection? _section;
    private int _entries;
    private bool _hasRaces;

    public List<RequestTable> Tables { get; } = [];

    /// <summary>The rows that are not shipped.</summary>
    public List<RowOrigin> Added { get; } = [];

    [GeneratedRegex(@"\$\{(?<all>[^{}|]*\|[^{}]*)\}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Alternatives { get; }

    public static TableReader ReadShipped()
    {
        var reader = new TableReader();
        foreach (var name in RequestTable.Protocols.Select(protocol => $"requests/{protocol}.txt"))
        {
            using var text = new StreamReader(typeof(TableReader).Assembly.GetManifestResourceStream(name)!);
            reader.Add(name, text.ReadToEnd(), isShipped: true);
        }

        return reader;
    }

    /// <summary>Returns how many rows, variables and rules the text has.</summary>
    /// <exception cref="MalformedInputException">A line is wrong.</exception>
    public int Add(string source, string text, bool isShipped = false)
    {
        (_table, _section, _entries) = (null, null, 0);
        _variables.Clear();
        var statements = TableStatement.ReadAll(text);
        _hasRaces = statements.Exists(one => one.IsAmongRaces);
        foreach (var statement in statements)
        {
            try
            {
                AddLine(statement, isShipped ? null : new RowOrigin(source, statement.Line, 0));
            }
            catch (FormatException failure)
            {
                throw new MalformedInputException(source, statement.Line, failure.Message, failure);
            }
        }

        return _entries;
    }

    public static (string Word, string Others) SplitWord(string text) =>
        text.Split(' ', 2, StringSplitOptions.TrimEntries) is [var word, var others] ? (word, others) : (text, "");

    public static (string Name, IEnumerable<string> Choices) SplitDefinition(string keyword, string text) =>
        text.Split('=', 2, StringSplitOptions.TrimEntries) is [var name, var choices]
            ? (name, TableLines.Split(choices, "|"))
            : throw new FormatException($"the choices are missing: write {keyword} NAME = ONE | ANOTHER");

    /// <summary>One row for each alternative.</summary>
    public static IEnumerable<string> Expand(string row, int depth = 0)
    {
        var match = Alternatives.Match(row);
        var rows = !match.Success || depth > MaxAlternations
            ? [row]
            : match.Groups["all"].Value.Split('|', StringSplitOptions.TrimEntries)
                .SelectMany(one => Expand(row[..match.Index] + one + row[(match.Index + match.Length)..], depth + 1));
        return rows.Select((one, at) => at < MaxRowsPerLine && depth <= MaxAlternations
            ? one
            : throw new FormatException($"the line makes over {MaxRowsPerLine} rows: draw some parts with let"));
    }

    /// <summary>The values of variables are escaped for double quotes, so Redis words get those.</summary>
    private static string Requote(RequestTable table, string text)
    {
        if (table.Protocol != RequestTable.Redis)
            return text;
        _ = RedisWords.Split(text);
        return RedisWords.UseDoubleQuotes(text);
    }

    private static Request ParseRow(RequestTable table, string row)
    {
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
        if (table.Protocol == RequestTable.Admin)
            return AdminRow.Parse(table, request, sample.Arguments);
        if (table.Protocol == RequestTable.Redis)
            _ = RedisWords.Split(sample.Arguments);
        else
            _ = HttpCall.Create(table.Protocol, sample);
        return request;
    }

    private void AddLine(TableStatement statement, RowOrigin? origin)
    {
        var (keyword, rest) = (statement.Keyword, statement.Text);
        if (keyword == "protocol")
        {
            BeginProtocol(statement.Protocol);
            return;
        }

        var table = _table ?? throw new FormatException("no protocol is named: begin with a line like protocol redis");
        switch (keyword)
        {
            case not "let" when statement.IsAmongRaces:
                _entries++;
                break;
            case "section":
                table.Sections.TryAdd(rest, new RequestSection());
                _section = table.Sections[rest];
                break;
            case "let" or "pin" or "subject":
                Define(table, keyword, rest);
                _entries++;
                break;
            case "first" or "any" or "last":
                var section = _section ?? throw new FormatException(NoSection);
                var target = keyword switch { "first" => section.First, "any" => section.Any, _ => section.Last };
                var rows = ParseRows(table, rest)
                    .Select((row, at) => origin is null ? row : row with { Origin = origin with { Alternative = at } })
                    .ToList();
                target.AddRange(rows);
                Added.AddRange(rows.Select(row => row.Origin).OfType<RowOrigin>());
                break;
            case "state":
                var (states, (state, step)) = (_section?.States ?? table.States, SplitWord(rest));
                states.TryAdd(state, []);
                states[state].AddRange(step == Request.First ? [new Request(step, "")] : ParseRows(table, step));
                break;
            case "race" or "watch":
                throw new FormatException(NoSection);
            case var rule when TableStatement.Rules.Contains(rule):
                var names = rest.Split(' ', StringSplitOptions.RemoveEmptyEntries);
                table.Rules.UnionWith(names.Select(one => (rule, one)));
                _entries += names.Length;
                break;
            default:
                throw new FormatException($"{keyword} is not a keyword: begin a row with first, any, race or last");
        }
    }

    private void Define(RequestTable table, string keyword, string definition)
    {
        var (name, choices) = SplitDefinition(keyword, definition);
        try
        {
            var expanded = choices.SelectMany(one => Expand(one)).Select(one => Requote(table, one));
            table.Rules.Add((keyword, _variables[table].Define(name, expanded)));
        }
        catch (FormatException failure) when (keyword == "let" && _hasRaces)
        {
            // It may be meant for races, which have other placeholders.
            _variables[table].Refuse(name, failure.Message);
        }
    }

    private void BeginProtocol(string name)
    {
        if (!RequestTable.Protocols.Contains(name))
            throw new FormatException($"the protocol is unknown: use {string.Join(", ", RequestTable.Protocols)}");
        if (!Tables.Exists(one => one.Protocol == name))
            Tables.Add(new RequestTable(name));
        (_table, _section) = (Tables.Single(one => one.Protocol == name), null);
        _variables.TryAdd(_table, new TableVariables(_table));
    }

    private IEnumerable<Request> ParseRows(RequestTable table, string line) => Expand(line).Select(row =>
        ++_entries > MaxRows
            ? throw new FormatException($"the file makes over {MaxRows} rows: draw some parts with let")
            : ParseRow(table, _variables[table].Resolve(Requote(table, row))));
}
