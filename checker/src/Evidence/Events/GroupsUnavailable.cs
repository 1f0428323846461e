using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Some Raft groups acknowledged no write after all faults were healed, although others did.</summary>
/// <param name="Groups">Those groups, counted from 1.</param>
/// <param name="Seconds">For how long writes were tried.</param>
[EventType("groups-unavailable")]
internal sealed record GroupsUnavailable(ImmutableArray<int> Groups, double Seconds) : EventData
{
    public override string Describe() => $"groups that acknowledged no write: {string.Join(", ", Groups)}";
}
