using System.Text.Json;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Reads a user-defined campaign from JSON. See <c>Example</c>.</summary>
internal static class CampaignFile
{
    public const string Example =
        """{"complete": true, "parts": [{"scenarios": ["all", "-kek-matrix"], "seeds": [1, 2]}, """
        + """{"scenarios": ["random"], "workloads": ["all"], "seeds": [7],"""
        + """ "time-limit": 120, "faults": "kill,pause"}]}""";

    /// <summary>
    /// Names of built-in scenarios that were not reserved in earlier releases. A scenario file with one of these names
    /// replaces the built-in scenario in <c>all</c>.
    /// </summary>
    private static readonly string[] FormerlyFreeNames =
    [
        "leaks", "soak", "rollout-guards", "start-guards", "edited-files", "operator-commands", "halting-call",
        "dense-redis", "dense-aws", "dense-cluster", "dense-groups", "large-store", "flag-subsets",
        "concurrent-operators", "concurrent-operators-groups", "stalled-disk", "stalled-group", "key-service-states",
    ];

    /// <exception cref="BadInputException">The file is unreadable or invalid.</exception>
    public static CampaignDefinition Read(string path)
    {
        try
        {
            var definition = ConfigFile.Bind<CampaignDefinition>(ConfigFile.Read(path));
            if (definition is not { Parts.IsDefaultOrEmpty: false, AllowSkip.IsDefault: false }
                || definition.AllowSkip.Any(string.IsNullOrEmpty)
                || !definition.Parts.All(IsWellFormed))
                throw new BadInputException($"{path} is not a campaign file: it needs parts, each with scenarios and seeds; for example {Example}");
            return definition.Parts.Select(FindIgnoredKey).FirstOrDefault(key => key is not null) is { } ignored
                ? throw new BadInputException($"{path}: \"{ignored}\" applies only to random plans: add \"{CampaignPart.Random}\" to the scenarios of that part, or remove the key.")
                : ResolveFiles(definition, Path.GetDirectoryName(Path.GetFullPath(path))!);
        }
        catch (JsonException exception)
        {
            throw new BadInputException($"{path} is not a campaign file: {exception.Message} Write, for example, {Example}", exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException($"there is no campaign {path}: use {CampaignCatalogue.Names} or a readable file ({exception.Message})", exception);
        }
    }

    /// <summary>Makes the paths of scenario files absolute, and checks those files.</summary>
    /// <exception cref="BadInputException">Two scenarios have the same name.</exception>
    public static CampaignDefinition ResolveFiles(CampaignDefinition definition, string folder)
    {
        var parts = definition.Parts
            .Select(part => part with { Scenarios = [.. part.Scenarios.Select(name => ScenarioFile.IsPath(name) ? Path.GetFullPath(name, folder) : name)] })
            .ToList();
        var free = FormerlyFreeNames.Except(parts.SelectMany(part => part.Scenarios), StringComparer.Ordinal).ToList();
        var owners = ScenarioCatalogue.All.Where(scenario => !free.Contains(scenario.Name))
            .ToDictionary(scenario => scenario.Name, _ => "a built-in scenario", StringComparer.Ordinal);
        foreach (var file in parts.SelectMany(part => part.Scenarios).Where(ScenarioFile.IsPath).Distinct(StringComparer.Ordinal))
        {
            var name = ScenarioFile.Read(file).Name;
            if (!owners.TryAdd(name, file))
                throw new BadInputException($"{file} and {owners[name]} are both called {name}: give the file another \"name\".");
        }

        return definition with { Parts = [.. parts.Select(part => LeaveOut(part, free.Where(owners.ContainsKey)))] };
    }

    private static CampaignPart LeaveOut(CampaignPart part, IEnumerable<string> builtIn) =>
        part.Scenarios.Any(name => name is NameChoice.All or ['-', ..])
            ? part with { Scenarios = [.. part.Scenarios, .. builtIn.Select(name => $"-{name}")] }
            : part;

    private static bool IsWellFormed(CampaignPart? part) =>
        part is { Scenarios.IsDefaultOrEmpty: false, Seeds.IsDefaultOrEmpty: false, Workloads.IsDefault: false }
        && !part.Scenarios.Concat(part.Workloads).Any(string.IsNullOrEmpty);

    private static string? FindIgnoredKey(CampaignPart part) => part switch
    {
        _ when part.Scenarios.Contains(CampaignPart.Random) => null,
        { Workloads.IsEmpty: false } => "workloads",
        { TimeLimit: not null } => "time-limit",
        { Faults: not null } => "faults",
        _ => null,
    };
}
