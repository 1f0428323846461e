namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// The event's nodes had applied a key operation, and were paused in turn for a capture. Its name is the operation's.
/// </summary>
/// <param name="Promise">What their disks must show.</param>
/// <param name="Label">The capture.</param>
/// <param name="Seconds">How long the captures took.</param>
[EventType("key-operation-captured")]
internal sealed record KeyOperationCaptured(KeyPromise Promise, string Label, double Seconds) : EventData
{
    public uint? Key { get; init; }

    public override string Describe() => $"its result is in the capture {Label}";
}
