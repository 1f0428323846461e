using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>The optional settings of the node: the shipped ones, and those of the user's file.</summary>
internal static class SettingTable
{
    private const int OneIn = 6;

    public static ImmutableArray<SettingRow> Shipped { get; } = ReadShipped();

    /// <exception cref="PlanException">The file cannot be read, or a row is wrong.</exception>
    public static ImmutableArray<SettingRow> Read(string path)
    {
        try
        {
            return Bind(ConfigFile.Read(path));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException
            or PlanException)
        {
            throw new PlanException($"{path} is no list of settings: {error.Message} Correct the file.", error);
        }
    }

    /// <summary>Gives every node the setting of this name.</summary>
    /// <exception cref="PlanException">The name is unknown.</exception>
    public static PlanSettings Add(PlanSettings settings, string name)
    {
        var names = ListRows(settings).Select(row => row.Name).ToList();
        var found = ListRows(settings).FirstOrDefault(row => row.Name == name) ?? throw new PlanException(
            $"the setting {name} is unknown; {NameHint.Suggest(name, names) ?? $"use one of {string.Join(", ", names)}."}");
        return settings with { NodeSettings = settings.NodeSettings.RemoveAll(row => row.Name == name).Add(found) };
    }

    /// <summary>
    /// Assigns random optional settings to random nodes. Skips those that known issues exclude, that the build lacks,
    /// or that conflict with a flag or variable already set.
    /// </summary>
    public static PlanSettings Draw(PlanSettings settings, IReadOnlySet<string> flags, SeededRandom random)
    {
        var avoided = settings.Avoid.SelectMany(avoidance => avoidance.Settings).ToList();
        var taken = settings.Tuning.ExtraArguments.Select(SettingRow.FlagOf)
            .Concat(settings.Tuning.ExtraVariables.Keys)
            .Concat(settings.NodeSettings.SelectMany(row => row.Knobs))
            .ToHashSet(StringComparer.Ordinal);
        foreach (var row in ListRows(settings))
        {
            var (isDrawn, subset) = (random.Next(OneIn) == 0, 1 + random.Next((1 << settings.Nodes) - 1));
            if (!isDrawn || avoided.Contains(row.Name) || row.MinGroups > settings.GroupCount || taken.Overlaps(row.Knobs)
                || !row.Args.Where(word => word.StartsWith('-')).Select(SettingRow.FlagOf).All(flags.Contains)
                || (settings.Upgrades && !row.Args.IsEmpty))
            {
                continue;
            }

            taken.UnionWith(row.Knobs);
            var nodes = NodeIds.All(settings.Nodes).Where((_, at) => !row.AllNodes && (subset & (1 << at)) != 0);
            settings = settings with { NodeSettings = settings.NodeSettings.Add(row with { Nodes = [.. nodes] }) };
        }

        return settings;
    }

    /// <summary>Lists all settings. A user-defined setting replaces a built-in one of the same name.</summary>
    private static IEnumerable<SettingRow> ListRows(PlanSettings settings) =>
        settings.UserSettings.UnionBy(Shipped, row => row.Name, StringComparer.Ordinal);

    private static ImmutableArray<SettingRow> ReadShipped()
    {
        using var text = new StreamReader(typeof(SettingTable).Assembly.GetManifestResourceStream("settings.json")!);
        return Bind(ConfigFile.Parse(text.ReadToEnd(), "settings.json"));
    }

    private static ImmutableArray<SettingRow> Bind(JsonNode? list)
    {
        var rows = ConfigFile.Bind<ImmutableArray<SettingRow>>(list);
        foreach (var row in rows)
            (row ?? throw new PlanException("a row is null.")).Validate();
        if (rows.GroupBy(row => row.Name, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1) is { } twice)
            throw new PlanException($"the setting {twice.Key} is defined twice; rename or remove one.");
        return rows.FirstOrDefault(row => row.Allows.Keys.Any(UserPatterns.MatchesAnything)) is { } loose
            ? throw new PlanException($"\"allows\" of the setting {loose.Name} matches every error; make it specific.")
            : rows;
    }
}
