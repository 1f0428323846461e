using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>Everything that will be done to a cluster, as data: written to a run's <c>plan.json</c>, and replayable as it stands.</summary>
public sealed record Plan
{
    /// <summary>
    /// The version of the format that this suite writes. Version 2 added captures; version 3 scenarios and triggers that
    /// wait for the log; version 4 node arguments and variables, runs without encryption, avoidance, overlapping faults
    /// and repeated key operations, Raft groups, upgrades and key services.
    /// </summary>
    public const int CurrentVersion = 4;

    /// <summary>The first version that this suite still reads.</summary>
    public const int OldestVersion = 1;

    public required int Version { get; init; }

    /// <summary>What the plan was made from; also seeds the clients' choices and the key of the canaries.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public required ulong Seed { get; init; }

    public required PlanSettings Settings { get; init; }

    /// <summary>The scenario that it carries out, with what a sound node does in it; null for a random plan.</summary>
    public ScenarioCard? Scenario { get; init; }

    /// <summary>What happens. A step may only wait for steps that stand before it.</summary>
    public required ImmutableArray<Step> Steps { get; init; }

    internal PlanPolicy Policy => PlanPolicy.Of(this);
}
