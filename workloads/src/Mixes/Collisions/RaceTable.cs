using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>Parses one protocol's racing requests from the built-in <c>races.txt</c> and the user's files.</summary>
internal sealed partial class RaceTable
{
    private const string Resource = "requests/races.txt", Receipt = "${receipt}";
    private const int MaxAdded = 300;

    private readonly CollisionTable _table;
    private readonly List<CollisionSubject> _subjects = [];
    private int _current, _added;

    private RaceTable(CollisionTable table) => _table = table;

    /// <summary>Matches valid section names, which must be usable in key, table, queue and bucket names.</summary>
    [GeneratedRegex("^[a-z0-9][a-z0-9-]{0,29}(?<!-)$", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex SectionName { get; }

    private CollisionSubject Subject
    {
        get => _subjects[_current];
        set => _subjects[_current] = value;
    }

    /// <exception cref="MalformedInputException">A line is wrong, or the model cannot check it.</exception>
    public static ImmutableArray<CollisionSubject> Read(CollisionTable table, IEnumerable<RaceFile> files)
    {
        using var text = new StreamReader(typeof(RaceTable).Assembly.GetManifestResourceStream(Resource)!);
        var (reader, shipped) = (new RaceTable(table), new RaceVariables(shipped: null));
        reader.Add(new RaceFile(Resource, text.ReadToEnd()), shipped, isShipped: true);
        foreach (var file in files)
            reader.Add(file, new RaceVariables(shipped), isShipped: false);
        var lone = reader._subjects.Find(subject => subject.Rows.All(row => row.IsPassive))?.Rows[0].Origin;
        return lone is null
            ? [.. reader._subjects]
            : throw new MalformedInputException(lone.File, lone.Line, "the row has nothing to watch: add a race row");
    }

    private void Add(RaceFile file, RaceVariables variables, bool isShipped)
    {
        var statements = TableStatement.ReadAll(file.Text)
            .Where(one => one.Protocol == _table.Protocol && (one.IsAmongRaces || one.Keyword == "let"));
        foreach (var statement in statements)
        {
            try
            {
                Add(statement, variables, isShipped ? null : new RowOrigin(file.Name, statement.Line, 0));
            }
            catch (FormatException failure)
            {
                throw new MalformedInputException(file.Name, statement.Line, failure.Message, failure);
            }
        }
    }

    private void Add(TableStatement statement, RaceVariables variables, RowOrigin? origin)
    {
        switch (statement.Keyword)
        {
            case "let":
                variables.Define(statement.Text);
                break;
            case "section":
                BeginSection(statement.Text.Split(' ', StringSplitOptions.RemoveEmptyEntries));
                break;
            case "first" or "race" or "watch" or "last":
                foreach (var row in variables.Expand(statement.Text))
                    AddRow(statement.Keyword, row, origin);
                break;
            default:
                throw new FormatException($"{statement.Keyword} cannot stand in a section with races: "
                    + "use first, race, watch or last, or move the line to another section");
        }
    }

    private void BeginSection(string[] words)
    {
        if (words is not [var name, .. ([] or ["swapped"] or ["swapped", "apart"]) and var options]
            || !SectionName.IsMatch(name))
        {
            throw new FormatException("the heading is wrong for races: write section NAME [swapped [apart]], "
                + "with a name of up to 30 lower-case letters, digits and dashes");
        }

        var (isCrossed, spansGroups) = (options is not [], options is [_, _]);
        if (!_subjects.Exists(subject => subject.Name == name))
            _subjects.Add(new(name, [], [], []) { IsCrossed = isCrossed, SpansGroups = spansGroups });
        _current = _subjects.FindIndex(subject => subject.Name == name);
        if (isCrossed && (Subject.IsCrossed, Subject.SpansGroups) != (isCrossed, spansGroups))
            throw new FormatException($"the section {name} exists with other options: choose another name");
    }

    private void AddRow(string keyword, string text, RowOrigin? origin)
    {
        var (requests, isPaired) = (TableLines.Split(text, " => ").ToList(), keyword is "race" or "watch");
        if (requests.Count > (isPaired ? 2 : 1))
            throw new FormatException("=> is misplaced: write it once, as in race REQUEST => READ");
        if (origin is not null)
            Check(requests, isPaired);
        var row = new CollisionRow(requests[0], requests.ElementAtOrDefault(1))
        {
            IsPassive = keyword == "watch",
            Origin = origin,
        };
        Subject = keyword switch
        {
            "first" => Subject with { Setup = Subject.Setup.Add(text) },
            "last" => Subject with { After = Subject.After.Add(text) },
            _ => Subject with { Rows = Subject.Rows.Add(row) },
        };
    }

    private void Check(List<string> requests, bool isPaired)
    {
        if (++_added > MaxAdded)
            throw new FormatException($"the races of {_table.Protocol} have over {MaxAdded} rows: remove some");
        var hasReceipt = isPaired && Subject.Setup.Any(row => TableReader.SplitWord(row).Word == "ReceiveMessage");
        if (requests.Skip(hasReceipt ? 1 : 0).Any(request => request.Contains(Receipt, StringComparison.Ordinal)))
            throw new FormatException($"there is no {Receipt} here: use it in a race row below first ReceiveMessage");
        foreach (var request in requests)
            _table.Check(Subject, request);
    }
}
