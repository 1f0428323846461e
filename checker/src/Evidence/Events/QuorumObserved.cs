using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A leader's commit index, and the ends of the voters' logs as they were read after it.</summary>
[EventType("quorum-observed")]
public sealed record QuorumObserved(ulong Committed, ImmutableArray<ulong> Logged) : EventData
{
    public override string Describe() =>
        $"committed entry {Committed}, while the voters' logs end at {string.Join(", ", Logged)}";
}
