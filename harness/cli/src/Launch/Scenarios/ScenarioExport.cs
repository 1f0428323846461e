using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>Writes plans and built-in scenarios as scenario files.</summary>
internal static class ScenarioExport
{
    /// <summary>
    /// Exports a stored plan with its seed and workarounds, so that no later known-issue list can hide its bug. Omits
    /// any planted defect, which belongs to the node.
    /// </summary>
    public static string Format(Plan plan, string description)
    {
        var document = Describe(plan, description) with { Seed = plan.Seed };
        document.Settings!["avoid"] ??= new JsonArray();
        return Format(document);
    }

    /// <summary>Exports a built-in scenario as planned for seed 1.</summary>
    public static string Format(Scenario scenario) => Format(Describe(scenario.PlanOf(1, ScenarioSetup.Usual), scenario.Summary));

    /// <summary>Validates an export path before any work is done.</summary>
    /// <exception cref="BadInputException">
    /// The file exists, its folder is missing, or its extension is wrong.
    /// </exception>
    public static void CheckTarget(string option, string path)
    {
        if (!ScenarioFile.IsPath(path))
            throw new BadInputException($"{option} {path}: the name of a scenario file must end in .json.");
        if (Path.Exists(path))
            throw new BadInputException($"{option} {path}: the file exists; remove it or choose another name.");
        if (!Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(path))))
            throw new BadInputException($"{option} {path}: its folder does not exist; create it first.");
    }

    private static string Format(ScenarioDocument document) => JsonLayout.Format(JsonSerializer.SerializeToNode(document, ScenarioNames.Json)!);

    private static ScenarioDocument Describe(Plan plan, string description)
    {
        var named = plan.Settings.EveryPhase ? plan.Settings.NamedFaults : plan.Settings.Faults;
        var required = plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name).Intersect(named, StringComparer.Ordinal);
        var own = (plan.Scenario?.Expectations ?? []).Where(expectation => !expectation.IsCommon());
        return new ScenarioDocument
        {
            Version = ScenarioDocument.CurrentVersion,
            Description = description,
            Covers = plan.Scenario is { Ids.IsEmpty: false } card ? (IReadOnlyList<string>)card.Ids : null,
            RandomPlan = plan.Scenario is null ? new([.. required]) : null,
            MayMissOverlaps = plan.Scenario is { RequiresOverlaps: false }
                && plan.Steps.Any(step => step.When.During is not null),
            Settings = Settings(plan.Settings),
            Steps = [.. StepWriter.Write(plan.Steps)],
            Expect = ScenarioNames.Checked(own, plan.Settings.Workload) is { Count: > 0 } expectations ? expectations : null,
        };
    }

    /// <summary>Serializes the settings including defaults, so the file is unaffected when defaults change.</summary>
    private static JsonObject Settings(PlanSettings settings)
    {
        var all = JsonSerializer.SerializeToNode(settings, ScenarioNames.Json)!.AsObject();
        var usual = JsonSerializer.SerializeToNode(ScenarioSetup.Usual, ScenarioNames.Json)!.AsObject();
        var names = ScenarioNames.Settings.Select(setting => setting.Name).Where(name => all.ContainsKey(name) || usual.ContainsKey(name));
        return new JsonObject(names.Select(name => KeyValuePair.Create(name, all[name]?.DeepClone())));
    }
}
