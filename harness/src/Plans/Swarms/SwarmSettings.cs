using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Draws the settings of a swarm plan: a subset of the faults and workloads, a load and a tuning. A run that lacks most
/// features uses the others often enough to reach states that an even mix of all of them does not.
/// </summary>
public static class SwarmSettings
{
    private const int MostWorkloads = 3, MostKindsPerStream = 3, Captures = 4, ClientsPerNode = 3;

    /// <summary>Larger values come at a lower rate, so that snapshots and captures stay small.</summary>
    private static readonly (int Rate, int ValueSize)[] Loads = [(250, 0), (150, 0), (150, 0), (150, 300), (100, 1_000), (40, 5_000)];

    /// <summary>
    /// With a short log, a node that was away gets a snapshot, which replaces whatever it had got wrong. With the last
    /// two no log is compacted: the node must repair its own log, and the disks keep all evidence.
    /// </summary>
    private static readonly (int SnapshotCount, int CatchUp)[] Logs =
        [(64, 16), (64, 16), (100, 16), (200, 50), (500, 100), (100_000, 100), (100_000, 100)];

    /// <summary>A lease is somewhat shorter than the election timeout, so the first may leave a leader none.</summary>
    private static readonly double[] ElectionSeconds = [0.3, 0.5, 0.7];
    private static readonly double[] StreamShares = [0.3, 0.5, 0.7];

    private static readonly ValueShape[] Shapes =
        [ValueShape.Random, ValueShape.Random, ValueShape.Text, ValueShape.Compressible, ValueShape.EnvelopeFirst, ValueShape.Empty];

    /// <param name="seed">The seed of the plan.</param>
    /// <param name="given">What is not drawn: node options, the defect, what is avoided, and the faults that were named.</param>
    /// <param name="offer">What can be drawn from.</param>
    public static PlanSettings Draw(ulong seed, PlanSettings given, SwarmOffer offer)
    {
        const int FiveNodesOneIn = 8, ShortestSeconds = 25, LongestSeconds = 45;
        var random = new SeededRandom(~seed);
        var nodes = random.Next(FiveNodesOneIn) == 0 ? 5 : 3;
        var (load, log) = (random.Pick(Loads), random.Pick(Logs));
        var workloads = Some(offer.Workloads, MostWorkloads, random).Union(offer.StandingWorkloads, StringComparer.Ordinal).ToList();
        var settings = given with
        {
            Nodes = nodes,
            TimeLimit = TimeSpan.FromSeconds(ShortestSeconds + random.Next(LongestSeconds - ShortestSeconds + 1)),
            Rate = load.Rate * 3 / nodes,
            Concurrency = nodes * (ClientsPerNode + random.Next(2)),
            Workload = string.Join(',', workloads),
            ValueSize = load.ValueSize,
            ValueShape = random.Pick(Shapes),
            SnapshotCount = log.SnapshotCount,
            CatchUpEntries = log.CatchUp,
            ElectionTimeout = TimeSpan.FromSeconds(random.Pick(ElectionSeconds)),
            Captures = Captures,
            EveryPhase = true,
            Overlap = true,
        };

        var moments = new AllowedMoments(settings);
        var spareClocks = workloads.Intersect(offer.NeedRightClocks, StringComparer.Ordinal).Any();
        var streams = offer.Faults.Where(fault => moments.Allows(fault) && !(spareClocks && fault.Group == FaultGroup.Clock))
            .GroupBy(fault => fault.Stream, fault => fault.Name, StringComparer.Ordinal).ToArray();
        random.Shuffle(streams);
        var count = Math.Max(2, (int)Math.Round(streams.Length * random.Pick(StreamShares)));
        var faults = streams.Take(count).SelectMany(stream => Some(stream, MostKindsPerStream, random));
        return settings with { Faults = [.. faults.Union(given.NamedFaults, StringComparer.Ordinal)] };
    }

    /// <summary>From one to so many items.</summary>
    internal static List<T> Some<T>(IEnumerable<T> items, int most, SeededRandom random)
    {
        var all = items.ToList();
        random.Shuffle(all);
        return [.. all.Take(1 + random.Next(most))];
    }
}
