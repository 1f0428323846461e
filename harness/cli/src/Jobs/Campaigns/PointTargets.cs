using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>The instrumentation points at which one shard injects delays and kills.</summary>
internal sealed record PointTargets(PointTable Table)
{
    private const int DelayedRunsPerNight = 2, DelayedRunSeconds = 45;

    /// <summary>Whether this is the <c>crash-sweep</c> campaign.</summary>
    public bool IsSweep { get; private init; }

    public SourceChange? Change { get; private init; }

    /// <summary>The disk calls at which the crash sweep kills nodes.</summary>
    public ImmutableArray<Point> DiskCalls { get; private init; } = [];

    /// <summary>The instrumentation points to delay when rerunning the plans that reached them.</summary>
    public ImmutableArray<Point> Delayed { get; private init; } = [];

    /// <summary>Runs with injected delays that are planned up front rather than from coverage.</summary>
    public ImmutableArray<(string Name, Plan Plan)> DelayedRuns { get; private init; } = [];

    /// <inheritdoc cref="PointReport.Swept"/>
    public ImmutableDictionary<string, DateTimeOffset> Swept { get; private init; } = [];

    /// <summary>
    /// Selects the instrumentation points at which this shard kills or delays nodes. Returns null if the node is
    /// uninstrumented. A shard without runs only reports what it executes.
    /// </summary>
    /// <exception cref="BadInputException">The campaign needs points, and the node has none, or stale ones.</exception>
    public static async Task<PointTargets?> ChooseAsync(
        CampaignOrder order, ImmutableArray<Fault> faults, TextWriter output, CancellationToken stop)
    {
        if (order.RunShard is not { } shard)
            return order.Subjects[0].Support?.Abilities.Points is { } own ? new(own) { Change = order.Change } : null;
        var isSweep = order.Kind.SweepsAllPoints;
        if (order.Subjects[0].Support?.Abilities.Points is not { } table)
        {
            return !isSweep && order.Change is null ? null : throw new BadInputException(
                $"{(isSweep ? order.Kind.Name : "--diff")} needs a node with points: {PointProtocol.Remedy}.");
        }

        var changed = order.Change?.FindPoints(table) ?? [];
        var targets = new PointTargets(table) { IsSweep = isSweep, Change = order.Change };
        var calls = table.DiskCalls.RemoveAll(call =>
            CrashSweep.Hash(call.Site.Name) % (ulong)shard.Count != (ulong)shard.Number - 1);
        if (isSweep)
            return targets with { DiskCalls = calls };
        if (!order.Kind.IsSeeded && changed.IsEmpty)
            return targets;
        if (order.Against is { } against && !await HasPointsAsync(against, order, stop))
        {
            output.WriteLine(
                $"no delays or kills at points, because the base has none: {PointProtocol.Remedy}");
            return targets;
        }

        if (order.Kind.IsSeeded)
            return targets.ForNight(order, calls, faults);
        var functions = changed.Select(point => point.Function).ToHashSet(StringComparer.Ordinal);
        var nearby = calls.RemoveAll(call => !functions.Contains(call.Function));
        return targets with { Delayed = changed, DiskCalls = nearby };
    }

    /// <summary>
    /// Checks whether the base build is instrumented. Delaying only the candidate would bias the comparison.
    /// </summary>
    private static async Task<bool> HasPointsAsync(BaseBuild against, CampaignOrder order, CancellationToken stop) =>
        await BaseRecognition.InspectAsync(against, order.Subjects[0], order.Store, stop)
            is { Abilities.Points: not null };

    /// <summary>
    /// Reads when each disk call was last crash-tested, from the store's finished campaigns and the baseline.
    /// </summary>
    private static ImmutableDictionary<string, DateTimeOffset> ReadSwept(CampaignOrder order)
    {
        var baseline = order.Baseline?.Path is { } path && File.Exists(path)
            ? Path.GetDirectoryName(Path.GetFullPath(path))
            : order.Baseline?.Path;
        var folders = CampaignFolder.All(order.Store).Where(folder => folder.IsOver).Select(folder => folder.Root)
            .Concat(
                ShardSearch.Files(baseline ?? "", PointReport.FileName).Select(file => Path.GetDirectoryName(file)!));
        return PointReport.Merge(folders.Select(Read))?.Swept ?? [];

        static PointReport? Read(string folder)
        {
            try
            {
                return PointReport.Read(folder) is { } report ? new PointReport { Swept = report.Swept } : null;
            }
            catch (Exception damage) when (ShardSearch.IsReadFailure(damage))
            {
                // Its disk calls are swept again.
                return null;
            }
        }
    }

    /// <summary>
    /// Selects nightly targets: the disk calls with their last tests, and a daily rotation of points to delay.
    /// </summary>
    private PointTargets ForNight(CampaignOrder order, ImmutableArray<Point> calls, ImmutableArray<Fault> faults)
    {
        var day = (ulong)DateOnly.FromDateTime(DateTime.UtcNow).DayNumber;
        var first = ((day * (ulong)order.Shard.Count) + (ulong)order.Shard.Number) * DelayedRunsPerNight;
        var part = new CampaignPart
        {
            Scenarios = [CampaignPart.Random],
            Seeds = [.. Enumerable.Range(0, DelayedRunsPerNight).Select(turn => first + (ulong)turn)],
            TimeLimit = DelayedRunSeconds,
        };
        var runs = new CampaignPlanner(order.Subjects[0], faults).Plan(part);
        return this with
        {
            Swept = ReadSwept(order),
            DiskCalls = calls,
            DelayedRuns =
                [.. runs.Select(run => DelayPlans.AddDelays(run, DelayPlans.SelectPart(Table, run.Plan.Seed)))],
        };
    }
}
