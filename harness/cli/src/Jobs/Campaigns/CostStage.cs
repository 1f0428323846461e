using System.Collections.Immutable;
using System.Diagnostics;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Measures cost after the runs of a campaign's last shard, when nothing else is running there.</summary>
internal sealed class CostStage(CostRequest request) : ICampaignStage
{
    /// <summary>A pull request measures for what is left of its goal, within these bounds.</summary>
    private static readonly TimeSpan Goal = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Least = TimeSpan.FromSeconds(20), Most = TimeSpan.FromSeconds(60);

    public string Name => "cost";

    public TimeSpan Duration => request.MayEndEarly ? Most / 2 : request.Duration;

    /// <summary>Its clusters must also be started, encrypted and warmed up.</summary>
    public TimeSpan Reserve => request.Duration + TimeSpan.FromSeconds(30);

    public bool IsSkippedAfterFailure => true;

    /// <summary>Creates the benchmark stage; null if this shard measures nothing.</summary>
    /// <param name="setBudgets">Puts the user's budgets in place of the defaults.</param>
    public static CostStage? Plan(
        CampaignOrder order,
        TimeSpan duration,
        Func<ImmutableArray<CostMeasure>, ImmutableArray<CostMeasure>> setBudgets)
    {
        var subject = order.Subjects[0];
        var usual = new CostRequest(subject.Node, Base: null, subject.SetupFor(scenario: null)) { Duration = duration };
        var chosen = order.Kind.Cost(order, usual);
        if (order.Shard.Number < order.Shard.Count || chosen is { Base: null, Settings.Unencrypted: true })
            chosen = null;

        // A mistyped budget is refused by every shard, whether or not it measures.
        var measures = setBudgets(chosen?.Measures ?? CostMeasure.ForChanges);
        return chosen is null ? null : new(chosen with { Measures = measures, Duration = duration });
    }

    /// <summary>
    /// Runs the benchmark, or defers it while the campaign's required runs are unfinished. A comparison with a base
    /// build is not deferred, since a slowdown may have delayed those runs.
    /// </summary>
    public async Task RunAsync(StageContext context)
    {
        var (order, folder, result, stop) = (context.Order, context.Folder, context.Runs, context.Stop);
        if (result.IsFailure || stop.IsCancellationRequested
            || (request.Base is null && result.Campaign.NeedsEveryRun && !result.Left.IsEmpty))
        {
            return;
        }

        var left = new TimeSpan(Math.Clamp((Goal - context.Queue.Elapsed).Ticks, Least.Ticks, Most.Ticks));
        var comparison =
            new CostComparison(request.MayEndEarly ? request with { Duration = left } : request, context.Details);
        try
        {
            using var admission = await context.Queue.EnterAsync(
                new(WorkKind.Alone, Nodes: 6, Cores: 0) { IsLoaded = true }, stop);
            context.Details.WriteLine();
            var clock = Stopwatch.StartNew();
            context.Progress.Add(Duration).Measure = () => new(Math.Min(0.9, clock.Elapsed / Duration), "");
            var report = await comparison.RunAsync(folder.Root, stop);
            context.Journal.Add(new JournalRecord.Measured(report));
            var archive = order.Archive as SqlArchive ?? new SqliteArchive(new RunStore(order.Store).Archive);
            if (request.Base is null)
                await CostTable.AddAsync(archive, report, CancellationToken.None);
        }
        catch (ArchiveException failure)
        {
            context.Output.WriteLine($"cost not archived: {ErrorLine.Of(failure.Message)}");
        }
        catch (Exception failure) when (
            failure is ClusterException or EngineException or IOException or OperationCanceledException)
        {
            var reason = stop.IsCancellationRequested ? context.Queue.Interruption : ErrorLine.Of(failure.Message);
            var failed = request.BeginReport() with { Failure = reason, Suspect = comparison.IsSuspect };
            context.Journal.Add(new JournalRecord.Measured(failed));
            failed.Write(folder.Root);
        }
    }
}
