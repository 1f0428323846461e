using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Parses request tables and <c>repro</c> files, skipping race sections.</summary>
internal sealed partial class TableReader
{
    private const int MaxRowsPerLine = 1000, MaxRows = 100_000, MaxWarnings = 20;

    /// <summary>
    /// The maximum number of <c>${a|b}</c> groups per line. Each at least doubles the resulting requests.
    /// </summary>
    private const int MaxAlternations = 9;

    private const string NoSection = "the row has no section: write section NAME above";

    /// <summary>The protocols whose shipped tables have each operation.</summary>
    private static readonly Lazy<ILookup<string, string>> ProtocolsByOperation = new(() => ReadShipped().Tables
        .SelectMany(
            table => table.Sections.Values.SelectMany(section => section.Rows),
            (table, row) => (row.Operation, table.Protocol))
        .Distinct().ToLookup(one => one.Operation, one => one.Protocol, StringComparer.OrdinalIgnoreCase));

    private readonly Dictionary<string, RowReader> _readers = new(StringComparer.Ordinal);
    private readonly HashSet<string> _warnings = new(StringComparer.Ordinal);
    private RowReader? _rows;
    private string _place = "";
    private RequestSection? _section;
    private int _entries;
    private bool _hasRaces;

    public List<RequestTable> Tables { get; } = [];

    /// <summary>The source locations of all user-supplied requests.</summary>
    public List<RowOrigin> Added { get; } = [];

    /// <summary>Warnings about syntax that has no effect, each with its file and line.</summary>
    public IEnumerable<string> Warnings => _warnings.Count <= MaxWarnings
        ? _warnings
        : _warnings.Take(MaxWarnings).Append($"there are {_warnings.Count - MaxWarnings} more such warnings");

    [GeneratedRegex(
        @"\$\{(?<all>(?>(\$\{[^{}|]*\}|[^{}|])*)\|(?>(\$\{[^{}|]*\}|[^{}])*))\}", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Alternatives { get; }

    public static TableReader ReadShipped()
    {
        var reader = new TableReader();
        foreach (var protocol in RequestTable.Protocols)
            reader.AddResource($"requests/{protocol}.txt");
        return reader;
    }

    /// <summary>
    /// Loads the built-in <c>more/</c> and <c>nightly/</c> sections once. This is deferred because parsing them takes a
    /// second.
    /// </summary>
    public static TableReader AddExtendedSections(IEnumerable<RequestTable> tables)
    {
        var reader = new TableReader();
        reader.Tables.AddRange(tables.Where(table => !table.HasExtendedSections));
        foreach (var table in reader.Tables)
        {
            table.HasExtendedSections = true;
            reader.AddResource($"requests/{table.Protocol}-more.txt");
            reader.AddResource($"requests/{table.Protocol}-nightly.txt");
        }

        return reader;
    }

    /// <summary>
    /// Parses a table file into <c>Tables</c>, and returns its number of requests, variables and rules.
    /// </summary>
    /// <exception cref="MalformedInputException">A line is wrong.</exception>
    public int Add(string source, string text, bool isShipped = false)
    {
        (_rows, _section, _entries) = (null, null, 0);
        _readers.Clear();
        var statements = TableStatement.ReadAll(text);
        if (!statements.Exists(one => one.Keyword == "section")
            && statements.Find(one => !one.HasKeyword && TableLines.Find(one.Text, "=>").Any()) is { } check)
        {
            throw new MalformedInputException(source, check.Line, "this is a reproduction, not a table: run it with "
                + "repro, or put it in the folder that \"reproductions\" names in the project file");
        }

        _hasRaces = statements.Exists(one => one.IsAmongRaces);
        foreach (var one in statements)
            Locate(source, one.Line, () => AddLine(one, isShipped ? null : new RowOrigin(source, one.Line, 0)));
        return _entries;
    }

    /// <summary>Parses the request lines of a <c>repro</c> file.</summary>
    /// <param name="takeSetting">Gets each line's first word and the rest, and says whether that was a setting.</param>
    /// <exception cref="MalformedInputException">A line is wrong.</exception>
    public List<RequestRow> ReadReproduction(string source, string text, Func<string, string, bool> takeSetting)
    {
        var (rows, hasProtocol) = (new List<RequestRow>(), false);
        BeginProtocol(RequestTable.Redis);
        foreach (var (number, line) in TableLines.Read(text.Replace('\t', ' '), isKeyword: null, CheckContinued))
            Locate(source, number, () => Read(number, line));
        return rows;

        void CheckContinued(int number, string word)
        {
            if (word is not ("or" or "not") && word.All(char.IsAsciiLetter)
                && ProtocolsByOperation.Value[word].Contains(RequestTable.Redis, StringComparer.Ordinal))
            {
                _warnings.Add($"{source}:{number}: {word} is sent as an argument of the line above: "
                    + "remove its indentation if it is a command");
            }
        }

        void Read(int number, string line)
        {
            var (word, rest) = SplitWord(line);
            hasProtocol |= word == "protocol";

            // Redis has the commands keys and sort, which name a key.
            var isMask = TableStatement.Masks.Contains(word) && rest.AsSpan().IndexOfAny("$*=\"") < 0;
            if (word == "round" && rest.All(char.IsAsciiDigit))
                Warn("round names the commands whose replies are rounded: did you mean rounds?");
            if (isMask || word is "protocol" or "let" or "pin")
                AddLine(new(number, rest.ToLowerInvariant(), word, rest), origin: null);
            else if (word is "section" or "first" or "any" or "last" or "race" or "case" or "then")
                throw new FormatException($"{word} belongs in a table: leave it out, or give the file to --requests");
            else if (!takeSetting(word, rest))
                rows.AddRange(ReadRows(line, isReproduction: true).Select(row => hasProtocol ? row : CheckRedis(row)));
        }
    }

    public static (string Word, string Others) SplitWord(string text) =>
        text.Split(' ', 2, StringSplitOptions.TrimEntries) is [var word, var others] ? (word, others) : (text, "");

    public static (string Name, IEnumerable<string> Choices) SplitDefinition(string keyword, string text) =>
        text.Split('=', 2, StringSplitOptions.TrimEntries) is [var name, var choices]
            ? (name, TableLines.Split(choices, "|"))
            : throw new FormatException($"the choices are missing: write {keyword} NAME = ONE | ANOTHER");

    /// <summary>Expands the <c>${a|b}</c> alternatives in a line into every combination.</summary>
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

    /// <summary>Refuses another protocol's request, which would go to Redis only because that is the default.</summary>
    private static RequestRow CheckRedis(RequestRow row)
    {
        var request = row.Sides[0][0];
        var operation = request.Operation.Split(':')[0];
        string[] protocols = AdminRow.IsClusterStep(operation) ? [RequestTable.Admin]
            : request.Arguments.StartsWith('{') ? [.. ProtocolsByOperation.Value[operation]]
            : [];
        if (protocols is [] || protocols.Contains(RequestTable.Redis))
            return row;
        var lines = string.Join(" or ", protocols.Select(name => $"\"protocol {name}\""));
        throw new FormatException($"{operation} is not a Redis command: add {lines} above it");
    }

    private void AddResource(string name)
    {
        using var text = new StreamReader(typeof(TableReader).Assembly.GetManifestResourceStream(name) ?? Stream.Null);
        Add(name, text.ReadToEnd(), isShipped: true);
    }

    private void Locate(string source, int line, Action read)
    {
        _place = $"{source}:{line}";
        try
        {
            read();
        }
        catch (FormatException failure)
        {
            throw new MalformedInputException(source, line, failure.Message, failure);
        }
    }

    private void Warn(string warning) => _warnings.Add($"{_place}: {warning}");

    private void AddLine(TableStatement statement, RowOrigin? origin)
    {
        var (keyword, rest) = (statement.Keyword, statement.Text);
        if (keyword == "protocol")
        {
            BeginProtocol(statement.Protocol);
            return;
        }

        var table = _rows?.Table
            ?? throw new FormatException("no protocol is named: begin with a line like protocol redis");
        switch (keyword)
        {
            case not "let" when statement.IsAmongRaces:
                if (TableLines.Split(rest, " || ").Skip(1).Any())
                    Warn("|| is sent as data here: give each request a race row of its own");
                _entries++;
                break;
            case "section":
                table.Sections.TryAdd(rest, new RequestSection(rest));
                _section = table.Sections[rest];
                break;
            case "route":
                (_section ?? throw new FormatException(NoSection)).Routes.AddRange(rest.Split(' ').Select(Route.Parse));
                if (table.Protocol == RequestTable.Admin)
                    Warn("route means nothing here: name the node in each row");
                break;
            case "let" or "pin" or "subject":
                Define(table, keyword, rest);
                _entries++;
                break;
            case "first" or "any" or "last" or "case" or "then":
                AddRows(_section ?? throw new FormatException(NoSection), keyword, rest, origin);
                break;
            case "state":
                var (states, (state, step)) = (_section?.States ?? table.States, SplitWord(rest));
                states.TryAdd(state, []);
                states[state].AddRange(step == Request.First ? [new Request(step, "")] : ParseRows(step));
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

    private void AddRows(RequestSection section, string keyword, string line, RowOrigin? origin)
    {
        var rows = ParseRows(line)
            .Select((row, at) => origin is null ? row : row with { Origin = origin with { Alternative = at } })
            .ToList();
        if (keyword == "any" && rows.Exists(row => row.Inside is not null))
            throw new FormatException("an any row is a single command: use case, or list it under multi or script");
        if (keyword == "case")
            section.Cases.Add([]);
        var target = keyword switch
        {
            "first" => section.First,
            "any" => section.Any,
            "last" => section.Last,
            _ => section.Cases.LastOrDefault() ?? throw new FormatException("then continues a case: write one above"),
        };
        target.AddRange(rows);
        Added.AddRange(rows.Select(row => row.Origin).OfType<RowOrigin>());
    }

    private void Define(RequestTable table, string keyword, string definition)
    {
        var (name, choices) = SplitDefinition(keyword, definition);
        try
        {
            var expanded = choices.SelectMany(one => Expand(one)).Select(_rows!.Requote);
            table.Rules.Add((keyword, _rows.Variables.Define(name, expanded)));
        }
        catch (FormatException failure) when (keyword == "let" && _hasRaces)
        {
            // It may be meant for races, which have other placeholders.
            _rows!.Variables.Refuse(name, failure.Message);
        }
    }

    private void BeginProtocol(string name)
    {
        if (!RequestTable.Protocols.Contains(name))
            throw new FormatException($"the protocol is unknown: use {string.Join(", ", RequestTable.Protocols)}");
        if (!Tables.Exists(one => one.Protocol == name))
            Tables.Add(new RequestTable(name));
        _readers.TryAdd(name, new RowReader(Tables.Single(one => one.Protocol == name), Warn));
        (_rows, _section) = (_readers[name], null);
    }

    private IEnumerable<Request> ParseRows(string line) =>
        ReadRows(line, isReproduction: false).SelectMany(row => row.Sides[0]);

    private IEnumerable<RequestRow> ReadRows(string line, bool isReproduction) =>
        _rows!.Read(line, isReproduction).Select(row => ++_entries > MaxRows
            ? throw new FormatException($"the file makes over {MaxRows} rows: draw some parts with let")
            : row);
}
