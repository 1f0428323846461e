namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The calls of all nodes to the key service in the seconds before this event.</summary>
[EventType("key-service-counted")]
internal sealed record KeyServiceCounted(long Calls, int Seconds) : EventData
{
    public override string Describe() => $"calls to the key service in {Seconds} s: {Calls}";
}
