using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>
/// Selects the runs that test whether planted defects are detected. For each seed, a defect's scenario runs with and
/// without the defect. If <c>Only</c> is null, a correct node also runs all default scenarios.
/// </summary>
/// <param name="Seeds">Numbers, separated by spaces or commas.</param>
/// <param name="Shard">A shard such as <c>1/4</c>; null for all.</param>
/// <param name="Only">Defect names, ids or scenarios, separated by spaces or commas; null for all.</param>
internal sealed record TrialChoice(string Seeds, string? Shard, string? Only)
{
    /// <summary>The <c>--only</c> keyword for the defects that test each encryption guarantee.</summary>
    private const string Promises = "promises";

    private static readonly char[] Separators = [' ', ','];

    public bool DefectsOnly { get; init; }

    /// <exception cref="BadInputException">An option is invalid.</exception>
    public ImmutableArray<Trial> Of(ImmutableArray<PlantedDefect> known)
    {
        var defects = Chosen(known);
        var others = Only is null ? ScenarioCatalogue.Usual.Select(scenario => scenario.Name) : [];
        var scenarios = DefectsOnly ? [] : defects.Select(defect => defect.Scenario).Union(others, StringComparer.Ordinal);
        IEnumerable<(string Scenario, PlantedDefect? Defect)> rows =
            [.. defects.Select(defect => (defect.Scenario, (PlantedDefect?)defect)), .. scenarios.Select(scenario => (scenario, (PlantedDefect?)null))];
        var (part, parts) = ReadShard();
        var seeds = Split(Seeds).Select(ReadSeed).Distinct().ToList();
        if (seeds.Count == 0)
            throw new BadInputException("--seeds is empty: list some, for example \"1 2 3\".");
        return [.. rows.Where((_, place) => place % parts == part - 1).SelectMany(row => seeds.Select(seed => new Trial(ScenarioOf(row.Scenario), row.Defect, seed)))];
    }

    private List<PlantedDefect> Chosen(ImmutableArray<PlantedDefect> known)
    {
        if (Only is null)
            return [.. known];
        var names = Split(Only).ToList();
        var stranger = names.Find(name => !known.Any(defect => Fits(defect, name)));
        return stranger is null
            ? [.. known.Where(defect => names.Exists(name => Fits(defect, name)))]
            : throw new BadInputException(
                $"--only {stranger} matches no defect: {Executable.Name} defects lists their names, ids and "
                + "scenarios.");
    }

    private static bool Fits(PlantedDefect defect, string name) => name == Promises
        ? PromiseManual.Defects.Contains(defect.Name, StringComparer.Ordinal)
        : name == defect.Name || name == defect.Id || name == defect.Scenario;

    private (int Part, int Parts) ReadShard()
    {
        if (Shard is null)
            return (1, 1);
        return Shard.Split('/') is [var first, var second] && int.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var part)
            && int.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var parts) && part >= 1 && part <= parts
            ? (part, parts)
            : throw new BadInputException($"--shard {Shard} is invalid: use INDEX/COUNT, for example 1/4.");
    }

    private static ulong ReadSeed(string text) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed)
            ? seed
            : throw new BadInputException($"--seeds {text} is not a number: list seeds like \"1 2 3\".");

    private static Harness.Plans.Scenarios.Scenario ScenarioOf(string name) => ScenarioCatalogue.All.Single(scenario => scenario.Name == name);

    private static string[] Split(string list) => list.Split(Separators, StringSplitOptions.RemoveEmptyEntries);
}
