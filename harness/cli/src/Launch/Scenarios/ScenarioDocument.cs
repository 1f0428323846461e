using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Plans.Expectations;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>The top level of a scenario file. <c>docs/scenario-files.md</c> describes the fields.</summary>
internal sealed record ScenarioDocument
{
    public const int CurrentVersion = 1;

    [JsonPropertyName("$schema")]
    public string? Schema { get; init; }

    public required int Version { get; init; }

    public string? Name { get; init; }

    public string? Description { get; init; }

    /// <summary>The ids of the specification's hazards and defects that the scenario can expose.</summary>
    public IReadOnlyList<string>? Covers { get; init; }

    public ulong? Seed { get; init; }

    /// <summary>Marks a scenario that was exported from a random plan and is checked as one; otherwise null.</summary>
    public RandomOrigin? RandomPlan { get; init; }

    /// <summary>
    /// Whether a run can be valid even if a step missed the overlap that its <c>during</c> specifies.
    /// </summary>
    public bool MayMissOverlaps { get; init; }

    public JsonObject? Settings { get; init; }

    public required IReadOnlyList<JsonObject> Steps { get; init; }

    public IReadOnlyList<Expectation>? Expect { get; init; }

    /// <param name="RequiredFaults">The faults that make a run unknown if they have no visible effect.</param>
    internal sealed record RandomOrigin(IReadOnlyList<string> RequiredFaults);
}
