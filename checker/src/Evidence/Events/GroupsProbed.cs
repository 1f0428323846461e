using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A write to every Raft group was tried through every node while different nodes led the groups.</summary>
/// <param name="Refused">The groups to which some node acknowledged no write.</param>
/// <param name="ServedTogether">Whether every write succeeded once one node led all groups; null if that was not tried.</param>
[EventType("groups-probed")]
internal sealed record GroupsProbed(ImmutableArray<int> Refused, bool? ServedTogether) : EventData
{
    public override string Describe() =>
        Refused.IsEmpty
            ? "every group took writes through every node"
            : $"groups that refused writes: {string.Join(", ", Refused)}";
}
