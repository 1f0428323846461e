using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Swarms;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Uses archived runs to order a nightly campaign and guide its swarm plans.</summary>
internal static class EarlierNights
{
    private const int MaxRuns = 5_000;

    /// <summary>Orders this shard's runs: open ones, those of fixed bugs, then the least recently run.</summary>
    public static async Task<ImmutableArray<CampaignRun>> SortAsync(
        CampaignOrder order, TextWriter output, CancellationToken stop)
    {
        ImmutableArray<RunOutline> earlier = [];
        try
        {
            if ((order.Archive ?? OfStore(order.Store)) is { } archive)
                earlier = await archive.ReadRunsAsync(MaxRuns, stop);
        }
        catch (ArchiveException exception)
        {
            output.WriteLine($"scenarios run in random order: {ErrorLine.Of(exception.Message)}");
        }

        var own = order.Campaign.Runs.Select(run => run.Id).ToHashSet(StringComparer.Ordinal);
        var queue = NightOrder.LongestWaitingFirst(order.AllRuns, earlier);
        var ofFixed = order.KnownIssues.Fixed.Select(new ReproFiles(order.KnownIssues).FindScenarioName);
        var first = order.AllRuns.Where(run => run.IsOpen)
            .Concat(queue.IntersectBy(ofFixed, run => run.Name, StringComparer.Ordinal));
        return [.. first.UnionBy(queue, run => run.Id, StringComparer.Ordinal).Where(run => own.Contains(run.Id))];
    }

    /// <summary>Puts before a night's runs those that the last night left open, if these builds can run them.</summary>
    public static ImmutableArray<CampaignRun> AddOpen(
        ImmutableArray<CampaignRun> runs, Baseline? baseline, ImmutableArray<CampaignSubject> subjects) =>
    [
        .. (baseline?.Open.Runs ?? [])
            .Where(run => subjects.Any(one =>
                one.DriverName == run.Driver && (!run.Plan.Settings.Upgrades || one.Node.Previous is not null)))
            .UnionBy(runs, run => run.Id, StringComparer.Ordinal),
    ];

    /// <summary>
    /// Counts the situations that earlier nights' swarm plans covered. Tonight's runs are excluded, so all shards and a
    /// resumed campaign choose the same plans.
    /// </summary>
    /// <param name="named">The archive that the user named; null for that of the store.</param>
    /// <param name="shard">Shards have separate stores, so they use only a named archive.</param>
    /// <param name="night">The seed of this night.</param>
    public static async Task<IReadOnlyDictionary<Situation, int>> ReadAsync(
        IArchive? named, string store, Shard shard, ulong night, TextWriter output, CancellationToken stop)
    {
        if ((named ?? (shard == Shard.Whole ? OfStore(store) : null)) is not { } archive)
            return ImmutableDictionary<Situation, int>.Empty;
        try
        {
            var reached = await archive.ReadSituationsAsync(SwarmGenerator.Name, SwarmChoice.FirstSeed(night), stop);
            output.WriteLine($"earlier nights reached {reached.Count} situations");
            return reached;
        }
        catch (ArchiveException exception)
        {
            output.WriteLine($"not guided by earlier nights: {ErrorLine.Of(exception.Message)}");
            return ImmutableDictionary<Situation, int>.Empty;
        }
    }

    private static SqliteArchive? OfStore(string store) =>
        new RunStore(store).Archive is var file && File.Exists(file) ? new SqliteArchive(file) : null;
}
