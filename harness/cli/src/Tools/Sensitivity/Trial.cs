using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>One run of a scenario, with or without a planted defect.</summary>
/// <param name="Defect">Null for a correct node.</param>
internal sealed record Trial(Scenario Scenario, PlantedDefect? Defect, ulong Seed)
{
    /// <summary>The trial's name in the results table and the store.</summary>
    public string Row => Defect?.Name ?? $"sound-{Scenario.Name}";
}
