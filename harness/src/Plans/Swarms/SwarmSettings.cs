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
    private const int MostWorkloads = 4, MostKindsPerStream = 3, MostAlone = 2, Captures = 5, ClientsPerNode = 3;

    /// <summary>elastickv sends snapshots in chunks of 16 MiB. This load writes more than that in the shortest plan.</summary>
    private const int BulkyRate = 60, BulkySize = 40_000;

    /// <summary>The seeds of nights begin here. Smaller ones, such as the gate's, keep their released plans.</summary>
    private const ulong FirstExtendedSeed = 10_000;

    private const string CompressFlag = "encryption-compress";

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
        const int MaxDraws = 200;
        var random = new SeededRandom(~seed);
        var named = offer.Faults.RemoveAll(fault => !given.NamedFaults.Contains(fault.Name));
        var draws = Enumerable.Range(0, MaxDraws)
            .Select(_ => DrawLoad(ClusterShape.Draw(given, offer, random), offer, random));
        var settings = draws.FirstOrDefault(drawn => named.All(fault => Suits(fault, drawn))) ?? draws.First();
        var faults = DrawFaults(settings, offer, random).ToList();
        if (seed >= FirstExtendedSeed && !IsBulky(settings))
        {
            faults.AddRange(DrawLastFaults(settings, offer, random));
            settings = SettingTable.Draw(Emphasize(settings, offer), offer.Flags, random);
        }

        return settings with { Faults = [.. faults.Union(given.NamedFaults, StringComparer.Ordinal)] };
    }

    /// <summary>Whether its snapshots span several chunks. Such a plan does little else, to keep its disks small.</summary>
    internal static bool IsBulky(PlanSettings settings) => settings.ValueSize >= BulkySize;

    /// <summary>
    /// Values that can be compressed are, where the node has to be asked. A workload that runs alone with small values
    /// gets twice the clients and rate, because conflicts grow with the square of the requests in flight.
    /// </summary>
    private static PlanSettings Emphasize(PlanSettings drawn, SwarmOffer offer)
    {
        if (drawn is { ValueSize: > 0, ValueShape: ValueShape.Text or ValueShape.Compressible }
                and { Unencrypted: false, Upgrades: false }
            && offer.Flags.Contains(CompressFlag)
            && !drawn.Tuning.ExtraArguments.Any(word => word.Contains(CompressFlag, StringComparison.Ordinal)))
        {
            return drawn with { NodeArgs = drawn.NodeArgs.Add($"--{CompressFlag}") };
        }

        return drawn.ValueSize == 0 && drawn.Workload.Split(',').Length == offer.StandingWorkloads.Length + 1
            ? drawn with { Rate = drawn.Rate * 2, Concurrency = drawn.Concurrency * 2 }
            : drawn;
    }

    private static bool Suits(Fault fault, PlanSettings settings) =>
        fault.ObstacleWith(settings) is null
        && (!fault.RunsAlone || fault.IsUsualWith(settings))
        && settings.Workarounds.All(workaround => workaround.Allows(fault));

    private static PlanSettings DrawLoad(PlanSettings cluster, SwarmOffer offer, SeededRandom random)
    {
        const int BulkyOneIn = 25, ShortestSeconds = 16, LongestSeconds = 28;
        var (nodes, load, log) = (cluster.Nodes, random.Pick(Loads), random.Pick(Logs));
        var workloads = Some(offer.Workloads, MostWorkloads, random)
            .Concat(cluster.GroupCount > 1 ? offer.GroupWorkloads : [])
            .Union(offer.StandingWorkloads, StringComparer.Ordinal);
        var settings = cluster with
        {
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

        var mayBeBulky = cluster is { Nodes: 3, Groups: null } && !offer.StandingWorkloads.IsEmpty;
        return random.Next(BulkyOneIn) > 0 || !mayBeBulky ? settings : settings with
        {
            TimeLimit = TimeSpan.FromSeconds(ShortestSeconds),
            Rate = BulkyRate,
            Workload = string.Join(',', offer.StandingWorkloads),
            ValueSize = BulkySize,
            ValueShape = ValueShape.Random,
            SnapshotCount = Logs[0].SnapshotCount,
            CatchUpEntries = Logs[0].CatchUp,
            Captures = 0,
        };
    }

    private static IEnumerable<string> DrawFaults(PlanSettings settings, SwarmOffer offer, SeededRandom random)
    {
        var moments = new AllowedMoments(settings);
        var spareClocks = settings.Workload.Split(',').Any(offer.NeedRightClocks.Contains);
        var possible = offer.Faults
            .Where(fault => moments.Allows(fault) && Suits(fault, settings))
            .Where(fault => !fault.Traits.HasFlag(FaultTraits.DrawnLast))
            .Where(fault => !(spareClocks && fault.Group == FaultGroup.Clock))
            .ToLookup(fault => fault.RunsAlone);
        if (IsBulky(settings) && possible[true].FirstOrDefault(fault => fault.ForcesSnapshot) is { } install)
            return [install.Name];
        var streams = possible[false].GroupBy(fault => fault.Stream, StringComparer.Ordinal).ToArray();
        random.Shuffle(streams);
        var count = Math.Max(2, (int)Math.Round(streams.Length * random.Pick(StreamShares)));

        // Groups and key services are rare, so what needs them is always taken.
        var plain = settings with { Groups = null, KekService = null };
        var special = possible[true].Where(fault => fault.ObstacleWith(plain) is not null).ToList();
        return streams.Take(count).SelectMany(stream => Some(stream, MostKindsPerStream, random))
            .Concat(special.Count > 0 ? special : Some(possible[true], MostAlone, random))
            .Select(fault => fault.Name);
    }

    /// <summary>Groups and five nodes are rare, so what needs them is always taken.</summary>
    private static IEnumerable<string> DrawLastFaults(PlanSettings settings, SwarmOffer offer, SeededRandom random)
    {
        const int OneIn = 4;
        var plain = settings with { Groups = null, Nodes = 3 };
        return offer.Faults
            .Where(fault => fault.Traits.HasFlag(FaultTraits.DrawnLast) && Suits(fault, settings))
            .Where(fault => fault.ObstacleWith(plain) is not null || random.Next(OneIn) == 0)
            .Where(new AllowedMoments(settings).Allows)
            .Select(fault => fault.Name);
    }

    /// <summary>From one to so many items.</summary>
    internal static List<T> Some<T>(IEnumerable<T> items, int most, SeededRandom random)
    {
        var all = items.ToList();
        random.Shuffle(all);
        return [.. all.Take(1 + random.Next(most))];
    }
}
