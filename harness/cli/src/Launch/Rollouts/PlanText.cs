using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Formats the summary of a plan's faults and estimated duration that is printed before a run.</summary>
internal static class PlanText
{
    public static string Of(Plan plan)
    {
        var faults = plan.Steps.OfType<FaultBeginStep>().ToList();
        var kinds = faults.Select(step => step.Fault.Name).Distinct(StringComparer.Ordinal).Count();
        var what = plan.Scenario is { } scenario ? $"scenario {scenario.Name}" : "plan";
        var amount = faults.Count switch
        {
            0 => "no faults",
            1 => "1 fault",
            _ => $"{faults.Count} faults of {kinds} kind{(kinds == 1 ? "" : "s")}",
        };
        var line = string.Create(
            CultureInfo.InvariantCulture,
            $"{what}: {amount}, about {PlanTimes.Estimate(plan).TotalSeconds:0} s plus start-up, healing and checking");
        var isFile = plan.Scenario is { } card && ScenarioCatalogue.All.All(builtIn => builtIn.Name != card.Name);
        var notes = isFile ? ExplainAfter(plan) : [];
        notes = notes.Concat(plan.Settings.NodeSettings.Select(row =>
            $"setting {row.Name} on {(row.Nodes.IsEmpty ? "all nodes" : string.Join(", ", row.Nodes))}. {row.Weakens}"));
        notes = notes.Concat(plan.Settings.Races.Select(file => $"with the races of {file.Name}"));
        if (AvoidanceForecast.Describe(AvoidanceForecast.Find(plan)) is { } removal)
            notes = notes.Append($"Warning: {removal}");
        return string.Join('\n', notes.Prepend(line).Select(PrintableText.Of));
    }

    /// <summary>
    /// Warns about each step that is listed after a fault is healed, but starts as soon as that fault is injected.
    /// </summary>
    private static IEnumerable<string> ExplainAfter(Plan plan) =>
        from healing in plan.Steps.OfType<FaultEndStep>()
        from step in plan.Steps.SkipWhile(earlier => earlier.Id != healing.Id).Skip(1)
        where step is not CaptureStep && step.When.After.Contains(healing.Fault) && !step.When.After.Contains(healing.Id)
        select $"note: {step.Id} starts once {healing.Fault} is injected; "
            + $"to wait until it is healed, write \"after\": [\"{healing.Id}\"]";
}
