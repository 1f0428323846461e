using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node killed itself before a statement, as the suite had asked.</summary>
[EventType(Note)]
internal sealed record KilledAtPoint(PointSite Point) : EventData
{
    public const string Note = "killed-at-point";

    /// <summary>Whether it was starting after such a kill.</summary>
    public bool InRecovery { get; init; }

    /// <summary>Whether its disk then lost what had not been synced.</summary>
    public bool PowerLost { get; init; }

    /// <summary>The temporary files and folders that it left, relative to its data directory.</summary>
    public ImmutableArray<string> Temporary { get; init; } = [];

    public override string Describe() =>
        $"{(InRecovery ? "a second kill" : PowerLost ? "a power loss" : "a kill")} at {Point}";
}
