using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// The faults that a run plans to test, recorded before its first step. Older runs lack this event, so no evidence of
/// fault effects is required of them.
/// </summary>
/// <param name="IsScenario">Whether the plan is a scenario and not a random plan.</param>
/// <param name="Faults">The faults of the plan, in order.</param>
/// <param name="Avoided">What is left out because of known issues.</param>
[EventType("plan-began")]
internal sealed record PlanBegan(
    bool IsScenario, ImmutableArray<PlannedFault> Faults, ImmutableArray<AvoidedSubject> Avoided) : EventData
{
    /// <summary>The kind of the events that concern the plan as a whole.</summary>
    public const string Kind = "plan";

    public static PlanBegan? Find(RunRecord run) =>
        run.Timeline.Where(happened => happened.Kind == Kind).Select(happened => happened.Data).OfType<PlanBegan>()
            .FirstOrDefault();

    public override string Describe() => $"{Faults.Length} faults are planned";
}
