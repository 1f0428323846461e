namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// A capture during a fault was not made, or not whole (<see cref="RunNote.CaptureSkipped"/>,
/// <see cref="RunNote.CaptureGivenUp"/>, <see cref="RunNote.CaptureIncomplete"/>).
/// </summary>
[EventType("capture-missed")]
public sealed record CaptureMissed(string Label, string Reason) : EventData
{
    public override string Describe() => $"{Label}: {Reason}";
}
