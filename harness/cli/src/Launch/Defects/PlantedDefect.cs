using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Launch.Defects;

/// <summary>A deliberate bug that can be enabled in the reference node.</summary>
/// <param name="Name">The value for <c>--defect</c>.</param>
/// <param name="Id">The hazard or defect of the specification that it is an instance of (§14).</param>
/// <param name="Scenario">The scenario that shows it fastest.</param>
/// <param name="Checker">The checker that must find it.</param>
internal sealed record PlantedDefect(string Name, string Id, string Scenario, string Checker, string Summary)
{
    /// <summary>Parses a tab-separated line of the node's <c>defects</c> output.</summary>
    public static PlantedDefect Parse(string line) => line.Split('\t') is [var name, var id, var scenario, var checker, var summary]
        ? new PlantedDefect(name, id, scenario, checker, summary)
        : throw new FormatException($"\"{line}\" is not a defect description");

    /// <summary>
    /// Matches the defect's name or, for a real elastickv bug, its U-nn id. Other ids are not unique.
    /// </summary>
    public bool IsNamed(string name) => Name == name || (Id == name && Id.StartsWith("U-", StringComparison.Ordinal));

    /// <summary>
    /// Returns settings that enable the defect. A real elastickv bug also enables the upstream profile, which it
    /// depends on.
    /// </summary>
    public PlanSettings PlantIn(PlanSettings settings) => settings with
    {
        Defect = Name,
        NodeEnv = Id.StartsWith("U-", StringComparison.Ordinal)
            ? settings.NodeEnv.SetItem(Variables.Profile, "upstream")
            : settings.NodeEnv,
    };
}
