namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A fault was injected (<see cref="RunEventKind.FaultBegin"/>).</summary>
/// <param name="Step">The id of the plan's step.</param>
[EventType("fault-began")]
public sealed record FaultBegan(string Step) : EventData
{
    public override string Describe() => Step;
}
