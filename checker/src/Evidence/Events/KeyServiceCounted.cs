namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>An event that counts all nodes' key service calls over the preceding seconds.</summary>
[EventType("key-service-counted")]
internal sealed record KeyServiceCounted(long Calls, int Seconds) : EventData
{
    public override string Describe() => $"calls to the key service in {Seconds} s: {Calls}";
}
