namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// A planned fault was not injected. The name of the note gives the category: <see cref="RunNote.FaultUnavailable"/>,
/// <see cref="RunNote.FaultWithoutEffect"/> or <see cref="RunNote.FaultDropped"/>.
/// </summary>
/// <param name="Origin">The id of the plan's step, or of the node where the step is not known.</param>
[EventType("fault-skipped")]
internal sealed record FaultSkipped(string Origin, string Fault, string Reason) : EventData
{
    public override string Describe() => $"{Origin} {Fault}: {Reason}";
}
