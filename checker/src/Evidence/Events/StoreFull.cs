namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The file system that holds the run ran out of space, so later failures are not the node's fault.</summary>
[EventType("store-full")]
public sealed record StoreFull(long FreeBytes) : EventData
{
    public const string Note = "store-full";

    public override string Describe() => $"{FreeBytes} bytes were left on the run store's file system";
}
