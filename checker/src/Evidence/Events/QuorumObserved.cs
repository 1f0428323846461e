using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Records a leader's commit index and, sampled afterwards, the last log index of each voter.</summary>
[EventType("quorum-observed")]
internal sealed record QuorumObserved(ulong Committed, ImmutableArray<ulong> Logged) : EventData
{
    public override string Describe() =>
        $"committed entry {Committed}, while the voters' logs end at {string.Join(", ", Logged)}";
}
