using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>One action in a plan, with the trigger that starts it.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "step")]
[JsonDerivedType(typeof(FaultBeginStep), "fault-begin")]
[JsonDerivedType(typeof(FaultEndStep), "fault-end")]
[JsonDerivedType(typeof(RolloutStep), "rollout")]
[JsonDerivedType(typeof(CaptureStep), "capture")]
[JsonDerivedType(typeof(WaitStep), "wait")]
[JsonDerivedType(typeof(CallStep), "call")]
[JsonDerivedType(typeof(ProgramStep), "program")]
internal abstract record Step
{
    /// <summary>The step's id, unique within the plan.</summary>
    [JsonPropertyOrder(-2)]
    public required string Id { get; init; }

    [JsonPropertyOrder(-1)]
    public required Trigger When { get; init; }
}
