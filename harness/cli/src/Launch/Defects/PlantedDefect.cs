using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Launch.Defects;

/// <summary>A defect that the reference node can be given, as the node itself describes it.</summary>
/// <param name="Name">As <c>--defect</c> takes it.</param>
/// <param name="Id">The hazard or defect of the specification that it is an instance of (§14).</param>
/// <param name="Scenario">The scenario that shows it fastest.</param>
/// <param name="Checker">The checker that must find it.</param>
/// <param name="Summary">One sentence: what the node does wrong.</param>
internal sealed record PlantedDefect(string Name, string Id, string Scenario, string Checker, string Summary)
{
    /// <summary>Reads a line of the node's command <c>defects</c>: the fields in this order, parted by tabs.</summary>
    /// <exception cref="FormatException">It is no such line.</exception>
    public static PlantedDefect Parse(string line) => line.Split('\t') is [var name, var id, var scenario, var checker, var summary]
        ? new PlantedDefect(name, id, scenario, checker, summary)
        : throw new FormatException($"\"{line}\" is not a defect description");

    /// <summary>A bug of the real elastickv also goes by its number. Other ids are shared by several defects.</summary>
    public bool IsNamed(string name) => Name == name || (Id == name && Id.StartsWith("U-", StringComparison.Ordinal));

    /// <summary>Plants the defect. A bug of the real elastickv needs its behaviour too, which is the upstream profile.</summary>
    public PlanSettings PlantIn(PlanSettings settings) => settings with
    {
        Defect = Name,
        NodeEnv = Id.StartsWith("U-", StringComparison.Ordinal)
            ? settings.NodeEnv.SetItem("ELASTICKV_PROFILE", "upstream")
            : settings.NodeEnv,
    };
}
