using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>One run of a scenario, on a sound node or on one with a defect.</summary>
/// <param name="Scenario">What is done.</param>
/// <param name="Defect">Null for a sound node.</param>
/// <param name="Seed">What chance comes from.</param>
internal sealed record Trial(Scenario Scenario, PlantedDefect? Defect, ulong Seed)
{
    /// <summary>Its row in the matrix, and the name of its runs in the store.</summary>
    public string Row => Defect?.Name ?? $"sound-{Scenario.Name}";
}
