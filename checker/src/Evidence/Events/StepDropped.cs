namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A swarm plan left out one of the key operations that it adds after the rollout.</summary>
[EventType("step-dropped")]
internal sealed record StepDropped(string Action, string Reason) : EventData
{
    public const string Name = "step-dropped";

    public override string Describe() => $"{Action}: {Reason}";
}
