using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Commands;

/// <summary>One possible result of a Redis command: its reply and the resulting keyspace.</summary>
/// <param name="Emptied">The key whose last element it removed, if any.</param>
internal sealed record Outcome(Keyspace Keyspace, RedisReply Reply, (string Key, RedisEntry Entry)? Emptied = null)
{
    /// <summary>The deviations from Redis that this outcome requires.</summary>
    public ImmutableArray<Deviation> Deviations { get; init; } = [];

    public Outcome Needing(Deviation deviation) => this with { Deviations = Deviations.Add(deviation) };
}
