using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Nemesis.Admin;

/// <summary>
/// Generates admin calls with random and boundary values. A node must reject them all, because it cannot unwrap their
/// data keys (spec §7.2).
/// </summary>
/// <param name="limit">The timeout of each call.</param>
internal sealed class RandomCalls(IClusterControl control, INode node, SeededRandom random, TimeSpan limit)
{
    private const int MostWriters = 4;

    /// <summary>The key ids to try: boundary values and the small ids that rollouts use.</summary>
    private static readonly ImmutableArray<uint> Ids = [0, 1, 2, 3, 4, 255, 65_536, uint.MaxValue];
    private static readonly ImmutableArray<int> Lengths = [0, 1, 59, 60, 61, 4_096, 5_000];
    private static readonly ImmutableArray<uint> Epochs = [0, 1, 65_535, 65_536, uint.MaxValue];
    private static readonly ImmutableArray<ulong> Nodes = [0, 1, ulong.MaxValue];

    /// <summary>Generates a random bootstrap or rotation call, with its description.</summary>
    public (string What, Func<CancellationToken, Task> Send) Next()
    {
        var key = Key();
        if (random.Next(3) == 0)
        {
            var other = Key();
            ImmutableArray<WriterRegistryEntry> writers = [.. Enumerable.Range(0, random.Next(MostWriters)).Select(_ => Writer())];
            return ($"a bootstrap with {Text(key)} and {Text(other)} for {writers.Length} writers", stop => control.BootstrapAsync(node, key, other, writers, limit, stop));
        }

        var purpose = (RotateDEKRequest.Types.Purpose)random.Next(4);
        var proposer = Writer();
        return ($"a rotation of {purpose} to {Text(key)} by {proposer.FullNodeId} in epoch {proposer.LocalEpoch}", stop => control.RotateAsync(node, purpose, key, proposer, limit, stop));
    }

    private static string Text(DataKey key) => $"key {key.Id} of {key.Wrapped.Length} random bytes";

    private DataKey Key()
    {
        var bytes = new byte[random.Pick(Lengths)];
        for (var at = 0; at < bytes.Length; at++)
            bytes[at] = (byte)random.Next(256);
        return new DataKey(random.NextBoolean() ? random.Pick(Ids) : (uint)random.NextUInt64(), bytes);
    }

    private WriterRegistryEntry Writer() => new()
    {
        FullNodeId = random.NextBoolean() ? random.Pick(Nodes) : random.NextUInt64(),
        LocalEpoch = random.Pick(Epochs),
    };
}
