using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Costs;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Measures cost after the runs of a campaign's last shard, when nothing else is running there.</summary>
/// <param name="name">The campaign as the command line has it.</param>
internal sealed class CampaignCost(string name, CampaignOrder order, RunSubject? against, TextWriter output)
{
    /// <summary>A measurement would overrun a shorter budget by too much.</summary>
    private static readonly TimeSpan MinNightlyBudget = TimeSpan.FromMinutes(20);

    /// <summary>Puts the user's budgets in place of the defaults.</summary>
    public required Func<ImmutableArray<CostMeasure>, ImmutableArray<CostMeasure>> SetBudgets { get; init; }

    public required TimeSpan Duration { get; init; }

    /// <summary>What the campaign compares; null for nothing.</summary>
    public CostRequest? Choose()
    {
        var subject = order.Subjects[0];
        var overhead = new CostRequest(subject.Node, Base: null, subject.SetupFor(scenario: null));
        var request = name switch
        {
            _ when order.Shard.Number < order.Shard.Count => null,
            CampaignCatalogue.PullRequest when against is not null => new(subject.Node, against, overhead.Setup)
            {
                MayEndEarly = !order.IsSeparate && Duration == CostRequest.DefaultDuration,
            },
            _ when overhead.Settings.Unencrypted => null,
            CampaignCatalogue.Gate => overhead,
            CampaignCatalogue.Nightly when order.Budget >= MinNightlyBudget => overhead,
            _ => null,
        };

        // A mistyped budget is refused by every shard, whether or not it measures.
        var measures = SetBudgets(request?.Measures ?? CostMeasure.ForChanges);
        return request is null ? null : request with { Measures = measures, Duration = Duration };
    }

    /// <summary>
    /// A campaign that must be resumed measures when its runs are done. A change is compared at once, because its
    /// slowness may be why they did not fit.
    /// </summary>
    public async Task RunAsync(CampaignResult result, CampaignFolder folder, CancellationToken stop)
    {
        File.Delete(Path.Combine(folder.Root, CostReport.FileName));
        if (Choose() is not { } request || result.IsFailure || stop.IsCancellationRequested
            || (request.Base is null && result.Campaign.NeedsEveryRun && !result.Left.IsEmpty))
        {
            return;
        }

        var comparison = new CostComparison(request, output);
        try
        {
            await output.WriteLineAsync();
            var report = await comparison.RunAsync(folder.Root, stop);
            var archive = order.Archive as SqlArchive ?? new SqliteArchive(new RunStore(order.Store).Archive);
            if (request.Base is null)
                await CostTable.AddAsync(archive, report, CancellationToken.None);
        }
        catch (ArchiveException failure)
        {
            await output.WriteLineAsync($"cost not archived: {ErrorLine.Of(failure.Message)}");
        }
        catch (Exception failure) when (
            failure is ClusterException or EngineException or IOException or OperationCanceledException)
        {
            var reason = stop.IsCancellationRequested ? "the campaign was interrupted" : ErrorLine.Of(failure.Message);
            (request.BeginReport() with { Failure = reason, Suspect = comparison.IsSuspect }).Write(folder.Root);
        }
    }
}
