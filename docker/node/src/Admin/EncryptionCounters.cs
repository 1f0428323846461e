using System.Collections.Immutable;
using Elastickv.Node.Encryption.Keys;

namespace Elastickv.Node.Admin;

/// <summary>The encryption metrics of this process (spec §12.6).</summary>
/// <param name="DecryptFailures">Values that failed to decrypt, by reason.</param>
/// <param name="WritesPerKey">Nonces issued since the process started, by active key id.</param>
/// <param name="ValuesPerKey">Values by key id as the last verification of the store found them; empty before the first.</param>
public sealed record EncryptionCounters(
    ImmutableSortedDictionary<string, long> DecryptFailures, ImmutableSortedDictionary<uint, ulong> WritesPerKey, ImmutableSortedDictionary<uint, ulong> ValuesPerKey)
{
    public static EncryptionCounters None { get; } = new(
        ImmutableSortedDictionary<string, long>.Empty, ImmutableSortedDictionary<uint, ulong>.Empty, ImmutableSortedDictionary<uint, ulong>.Empty);

    /// <summary>The last index at which this process proposed an entry sealed under each raft key.</summary>
    public ImmutableSortedDictionary<uint, ulong> LastProposedPerRaftKey { get; init; } = ImmutableSortedDictionary<uint, ulong>.Empty;

    /// <summary>Latencies of data key unwraps; null on a node without a KEK.</summary>
    public UnwrapTimes? Unwraps { get; init; }
}
