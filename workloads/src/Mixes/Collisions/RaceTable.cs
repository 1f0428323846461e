using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>Reads one protocol of <c>races.txt</c>. Nothing is drawn: each choice of a variable makes a row.</summary>
internal sealed class RaceTable
{
    private const string Resource = "requests/races.txt";

    private static readonly string[] Keywords = ["protocol", "section", "let", "first", "race", "watch", "last"];

    /// <summary>The placeholders that a <see cref="Round"/> fills.</summary>
    private static readonly string[] OfRound =
        ["group", "key", "other", "a", "b", "c", "value", "canary", "id", "size", "receipt"];

    private readonly Dictionary<string, List<string>> _variables = new(StringComparer.Ordinal);
    private readonly List<CollisionSubject> _subjects = [];

    public static ImmutableArray<CollisionSubject> ReadShipped(string protocol)
    {
        using var text = new StreamReader(typeof(RaceTable).Assembly.GetManifestResourceStream(Resource)!);
        return Read(text.ReadToEnd(), protocol);
    }

    /// <exception cref="MalformedInputException">A line is wrong.</exception>
    public static ImmutableArray<CollisionSubject> Read(string text, string protocol)
    {
        var (table, current) = (new RaceTable(), "");
        foreach (var (number, line) in TableLines.Read(text, Keywords.Contains))
        {
            var (keyword, rest) = TableReader.SplitWord(line);
            try
            {
                if (keyword == "protocol" && RequestTable.Protocols.Contains(rest))
                    current = rest;
                else if (current == protocol)
                    table.Add(keyword, rest);
            }
            catch (FormatException failure)
            {
                throw new MalformedInputException(Resource, number, failure.Message, failure);
            }
        }

        return [.. table._subjects];
    }

    private void Add(string keyword, string rest)
    {
        switch (keyword, _subjects.LastOrDefault())
        {
            case ("let", _) when rest.Split('=', 2, StringSplitOptions.TrimEntries) is [var name, var choices]:
                _variables[name] = [.. TableLines.SplitChoices(choices).SelectMany(Expand)];
                break;
            case ("section", _)
                when rest.Split(' ') is [var name, .. ([] or ["swapped"] or ["swapped", "apart"]) and var options]:
                _subjects.Add(new(name, [], [], []) { IsCrossed = options is not [], SpansGroups = options is [_, _] });
                break;
            case ("first", { } subject):
                _subjects[^1] = subject with { Setup = subject.Setup.AddRange(Expand(rest)) };
                break;
            case ("last", { } subject):
                _subjects[^1] = subject with { After = subject.After.AddRange(Expand(rest)) };
                break;
            case ("race" or "watch", { } subject):
                var rows = Expand(rest).Select(row => row.Split(" => ", 2)).Select(parts =>
                    new CollisionRow(parts[0], parts.ElementAtOrDefault(1)) { IsPassive = keyword == "watch" });
                _subjects[^1] = subject with { Rows = subject.Rows.AddRange(rows) };
                break;
            default:
                throw new FormatException("the line is not one of a table of races: see docs/request-tables.md");
        }
    }

    private IEnumerable<string> Expand(string line) => TableReader.Expand(line).SelectMany(row =>
        Placeholders.List(row).Except(OfRound, StringComparer.Ordinal).FirstOrDefault() switch
        {
            null => [row],
            var name when _variables.TryGetValue(name, out var choices) =>
                choices.SelectMany(choice => Expand(Placeholders.Replace(row, one => one == name ? choice : null))),
            var name => throw new FormatException($"${{{name}}} is not defined: define it above with let"),
        });
}
