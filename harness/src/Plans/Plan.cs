using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>The settings and steps of a run, stored in <c>plan.json</c> for replay.</summary>
internal sealed record Plan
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

    /// <summary>The seed for plan generation, the clients' choices and the canary key.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public required ulong Seed { get; init; }

    public required PlanSettings Settings { get; init; }

    /// <summary>The scenario and its expectations; null for a random plan.</summary>
    public ScenarioCard? Scenario { get; init; }

    /// <summary>The steps to execute. A step may depend only on earlier steps.</summary>
    public required ImmutableArray<Step> Steps { get; init; }

    internal PlanPolicy Policy => PlanPolicy.Of(this);

    internal bool Injects(Func<Fault, bool> matches) => Steps.OfType<FaultBeginStep>().Any(step => matches(step.Fault));
}
