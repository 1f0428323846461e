using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>An instrumented node killed itself at a crash point that the suite had armed.</summary>
[EventType(Note)]
internal sealed record KilledAtPoint(PointSite Point) : EventData
{
    public const string Note = "killed-at-point";

    /// <summary>Whether the node was recovering from an earlier crash-point kill.</summary>
    public bool InRecovery { get; init; }

    /// <summary>Whether the node's unsynced disk writes were then discarded.</summary>
    public bool PowerLost { get; init; }

    /// <summary>The temporary files and folders that the killed node left, relative to its data directory.</summary>
    public ImmutableArray<string> Temporary { get; init; } = [];

    public override string Describe() =>
        $"{(InRecovery ? "a second kill" : PowerLost ? "a power loss" : "a kill")} at {Point}";
}
