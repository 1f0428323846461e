namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// A disk capture during a fault was skipped, abandoned or incomplete (<see cref="RunNote.CaptureSkipped"/>,
/// <see cref="RunNote.CaptureGivenUp"/>, <see cref="RunNote.CaptureIncomplete"/>).
/// </summary>
[EventType("capture-missed")]
internal sealed record CaptureMissed(string Label, string Reason) : EventData
{
    public override string Describe() => $"{Label}: {Reason}";
}
