using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Chooses a swarm plan's random subset of faults and workloads, load and tuning. Omitting most features exercises the
/// rest enough to reach states that a uniform mix misses.
/// </summary>
internal static class SwarmSettings
{
    private const int MostWorkloads = 4, MostKindsPerStream = 3, MaxExclusiveFaults = 2, Captures = 5, ClientsPerNode = 3;

    /// <summary>
    /// The rate and value size that make snapshots exceed elastickv's 16 MiB chunk even in the shortest plan.
    /// </summary>
    private const int BulkyRate = 60, BulkySize = 40_000;

    /// <summary>
    /// The lowest seed whose plan may use newer faults and settings; nightly runs start here. Lower seeds give the same
    /// plans as in earlier releases.
    /// </summary>
    private const ulong FirstExtendedSeed = 10_000;

    /// <summary>The choices of load. Larger values use a lower rate, to keep snapshots and captures small.</summary>
    private static readonly (int Rate, int ValueSize)[] Loads = [(250, 0), (150, 0), (150, 0), (150, 300), (100, 1_000), (40, 5_000)];

    /// <summary>
    /// The choices of snapshot interval and log retention. With a short log, a snapshot can hide a lagging node's
    /// errors. The last two choices disable compaction, so nodes must repair their logs and the disks keep all
    /// evidence.
    /// </summary>
    private static readonly (int SnapshotCount, int CatchUp)[] Logs =
        [(64, 16), (64, 16), (100, 16), (200, 50), (500, 100), (100_000, 100), (100_000, 100)];

    /// <summary>
    /// The possible election timeouts, in seconds. A leader's lease is somewhat shorter than the timeout, so the
    /// smallest value may leave no lease at all.
    /// </summary>
    private static readonly double[] ElectionSeconds = [0.3, 0.5, 0.7];
    private static readonly double[] StreamShares = [0.3, 0.5, 0.7];

    private static readonly ValueShape[] Shapes =
        [ValueShape.Random, ValueShape.Random, ValueShape.Text, ValueShape.Compressible, ValueShape.EnvelopeFirst, ValueShape.Empty];

    /// <param name="given">The fixed settings: node options, defect, exclusions and named faults.</param>
    public static PlanSettings Draw(ulong seed, PlanSettings given, SwarmOffer offer)
    {
        const int MaxDraws = 200;
        var random = new SeededRandom(~seed);
        var named = offer.Faults.RemoveAll(fault => !given.NamedFaults.Contains(fault.Name));
        var draws = Enumerable.Range(0, MaxDraws)
            .Select(_ => DrawLoad(ClusterShape.Draw(given, offer, random), offer, random));
        var settings = draws.FirstOrDefault(drawn => named.All(fault => Suits(fault, drawn))) ?? draws.First();
        var faults = DrawFaults(settings, offer, random).ToList();
        if (seed < FirstExtendedSeed)
        {
            faults.RemoveAll(name => offer.Faults.Named(name).Has(FaultTraits.Nightly));
        }
        else if (!IsBulky(settings))
        {
            faults.AddRange(DrawLastFaults(settings, offer, random));
            settings = SettingTable.Draw(Emphasize(settings, offer), offer.Flags, random);
        }

        return settings with { Faults = [.. faults.Union(given.NamedFaults, StringComparer.Ordinal)] };
    }

    /// <summary>
    /// Checks whether values are large enough for multi-chunk snapshots. Such plans do little else, to limit disk use.
    /// </summary>
    internal static bool IsBulky(PlanSettings settings) => settings.ValueSize >= BulkySize;

    /// <summary>
    /// Enables compression for compressible values, or doubles the clients and rate of a single small-value workload,
    /// since conflicts grow quadratically with concurrency.
    /// </summary>
    private static PlanSettings Emphasize(PlanSettings drawn, SwarmOffer offer)
    {
        if (drawn is { ValueSize: > 0, ValueShape: ValueShape.Text or ValueShape.Compressible }
                and { Unencrypted: false, Upgrades: false }
            && offer.Flags.Contains(Flags.Compress)
            && !drawn.Tuning.ExtraArguments.Any(word => word.Contains(Flags.Compress, StringComparison.Ordinal)))
        {
            return drawn with { NodeArgs = drawn.NodeArgs.Add($"--{Flags.Compress}") };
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
        var workloads = PickSubset(offer.Workloads, MostWorkloads, random)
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
            .Where(fault => !fault.Has(FaultTraits.DrawnLast))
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
        return streams.Take(count).SelectMany(stream => PickSubset(stream, MostKindsPerStream, random))
            .Concat(special.Count > 0 ? special : PickSubset(possible[true], MaxExclusiveFaults, random))
            .Select(fault => fault.Name);
    }

    /// <summary>
    /// Chooses among the <c>FaultTraits.DrawnLast</c> faults. Always includes those that need several groups or five
    /// nodes, since such clusters are rare.
    /// </summary>
    private static IEnumerable<string> DrawLastFaults(PlanSettings settings, SwarmOffer offer, SeededRandom random)
    {
        const int OneIn = 4;
        var plain = settings with { Groups = null, Nodes = 3 };
        return offer.Faults
            .Where(fault => fault.Has(FaultTraits.DrawnLast) && Suits(fault, settings))
            .Where(fault => fault.ObstacleWith(plain) is not null || random.Next(OneIn) == 0)
            .Where(new AllowedMoments(settings).Allows)
            .Select(fault => fault.Name);
    }

    internal static List<T> PickSubset<T>(IEnumerable<T> items, int most, SeededRandom random)
    {
        var all = items.ToList();
        random.Shuffle(all);
        return [.. all.Take(1 + random.Next(most))];
    }
}
