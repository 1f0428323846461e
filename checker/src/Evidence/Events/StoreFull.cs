using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The run's file system or another resource ran out, so later failures are not the node's fault.</summary>
[EventType("store-full")]
internal sealed record StoreFull(long FreeBytes) : EventData
{
    public const string Note = "store-full";
    internal const string ShortageNote = "machine-shortage";

    /// <summary>What the machine lacked, with the remedy; null if that was space in the store.</summary>
    [JsonInclude]
    internal string? Shortage { get; init; }

    public override string Describe() => Shortage ?? $"{FreeBytes} bytes were left on the run store's file system";
}
