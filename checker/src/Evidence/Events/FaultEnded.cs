namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A fault was healed (<see cref="RunEventKind.FaultEnd"/>).</summary>
/// <param name="Step">The id of the step that injected it.</param>
/// <param name="Note">How healing went, for a person.</param>
[EventType("fault-ended")]
internal sealed record FaultEnded(string Step, string? Note) : EventData
{
    public override string Describe() => Note is null ? Step : $"{Step}: {Note}";
}
