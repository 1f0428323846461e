using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

/// <summary>The calls of one client from <c>Fixtures/models</c>, whose README has the notation.</summary>
/// <param name="Expected">The names of the differences, with a question mark for anything inconclusive.</param>
internal sealed partial record ModelCase(string Model, string Name, string[] Calls, string Expected)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;

    public required Dictionary<string, string> Abbreviations { get; init; }

    public static IEnumerable<ModelCase> Read(string file)
    {
        using var text = new StreamReader(typeof(ModelCase).Assembly.GetManifestResourceStream($"models/{file}.txt")!);
        var sections = text.ReadToEnd().Replace("\n  ", " ", StringComparison.Ordinal).Split("\n== ")
            .Select(section => section.Split('\n', StringSplitOptions.RemoveEmptyEntries)).ToList();
        var abbreviations = sections[0].Where(line => line[0] != '#')
            .Select(line => line["let ".Length..].Split(" = ", 2))
            .ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
        return
            from lines in sections.Skip(1)
            from ending in lines.Where(line => line[0] == '*').DefaultIfEmpty("* ").Index()
            let parts = ending.Item[2..].Split(" => ")
            let calls = lines.Skip(1).Where(line => line[0] != '*')
                .Concat(parts[0].Split("; ", StringSplitOptions.RemoveEmptyEntries))
            select new ModelCase(
                file.Split('-')[0], $"{lines[0]} {ending.Index + 1}", [.. calls], parts.ElementAtOrDefault(1) ?? "")
            {
                Abbreviations = abbreviations,
            };
    }

    public CheckResult Check()
    {
        var (script, now) = (new List<string>(), 0);
        foreach (var line in Calls)
        {
            var call = line;
            if (call.Split(' ', 2) is [['@', .. var seconds], var rest])
                (now, call) = ((int)(decimal.Parse(seconds, CultureInfo.InvariantCulture) * 1000), rest);
            script.Add($"0:{(Model == "redis" ? ToCommands(call) : ToRequest(call))} @{now}-{now}");
        }

        return CallScript.Check(Model, string.Join("; ", script));
    }

    private static string ToCommands(string call)
    {
        var words = (char.IsLower(call[0]) ? call : $"command {call}").Split(' ', 2);
        var steps = words[1].Split(" | ").Select(step => step.Split(" -> "))
            .Select(step => $"[\"{string.Join("\" \"", step[0].Split(' '))}\" {step[1]}]");
        return $"{words[0]} [{string.Join(' ', steps)}]";
    }

    private string ToRequest(string call)
    {
        var json = Expand(Repetition().Replace(call, match => string.Concat(Enumerable.Repeat(
            match.Groups["text"].Value, int.Parse(match.Groups["times"].Value, CultureInfo.InvariantCulture)))));
        var (sent, reply) = (json.Split(" -> ")[0].Split(' ', 2), json.Split(" -> ")[1]);
        return ServiceCalls.Call("request", sent[0].Trim('\''), sent[1], reply);
    }

    private string Expand(string text) => Word().Replace(text, word => word.Value switch
    {
        ['\'', ..] or "true" or "false" => word.Value,
        ['$', .. var value] => $"{{'{(char.IsDigit(value[0]) ? 'N' : 'S')}':'{value}'}}",
        var name => Abbreviations.TryGetValue(name, out var longer) ? Expand(longer) : $"'{name}'",
    });

    [GeneratedRegex(@"'[^']*'|[$A-Za-z]\w*", Options, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Word();

    [GeneratedRegex(@"«(?<text>[^»]+)»(?<times>\d+)", Options, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Repetition();
}
