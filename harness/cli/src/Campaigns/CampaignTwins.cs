using System.CommandLine;
using Elastickv.Jepsen.Cli.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Twins;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Compares answers after the runs of a campaign's last shard.</summary>
internal sealed class CampaignTwins(TwinRequest? request, TextWriter output)
{
    private static readonly TimeSpan MinNightlyBudget = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(25), MaxNightly = TimeSpan.FromMinutes(10);

    public TimeSpan Duration => request?.Duration ?? TimeSpan.Zero;

    /// <exception cref="BadInputException">An option is wrong, or is given to a campaign without twins.</exception>
    public static CampaignTwins Read(ParseResult parsed, TwinOptions options, string name, CampaignOrder order)
    {
        // The promise needs the comparison of encrypted and clear, and a campaign has only one.
        var usesBase = name == CampaignCatalogue.PullRequest || (name == CampaignCatalogue.Nightly
            && !order.Campaign.RequiredPromises.Contains(AnswerPromise.Unchanged.Id));
        var (subject, against) = (order.Subjects[0], usesBase ? order.Against : null);
        var asked = options.Read(parsed, subject.Node, against?.Node, subject.SetupFor(scenario: null)) with
        {
            Known = order.KnownIssues.Issues,
            Touched = TwinSchedule.FindTouched(order.Change?.Paths ?? []),
            AllowsSharedExits = against is not null,
        };
        var chosen = name switch
        {
            CampaignCatalogue.PullRequest when against is not null =>
                asked with { Duration = Clamp(order.Budget * 0.3, asked.Duration) },
            _ when against is not null => asked with { Duration = Clamp(order.Budget / 10, MaxNightly) },
            _ when asked.Settings.Unencrypted => null,
            CampaignCatalogue.Gate => asked with { Derives = false },
            CampaignCatalogue.Nightly when order.Budget >= MinNightlyBudget => asked with
            {
                Seed = order.AllRuns.Select(run => run.Plan.Seed).DefaultIfEmpty().Max(),
                Duration = Clamp(order.Budget / 10, MaxNightly),
            },
            _ => null,
        };
        if (chosen is null && options.All.Any(option => ProjectOptions.IsTyped(parsed, option)))
            throw new BadInputException("this campaign compares no answers: leave out --requests, or run twins.");
        return new(order.Shard.Number < order.Shard.Count ? null : chosen, parsed.InvocationConfiguration.Output);

        static TimeSpan Clamp(TimeSpan share, TimeSpan most) =>
            share < TimeSpan.Zero ? most : new(Math.Clamp(share.Ticks, MinDuration.Ticks, most.Ticks));
    }

    /// <summary>A gate that must be resumed compares when its runs are done.</summary>
    public async Task RunAsync(CampaignResult result, CampaignFolder folder, CancellationToken stop)
    {
        File.Delete(Path.Combine(folder.Root, TwinReport.FileName));
        File.Delete(Path.Combine(folder.Root, TwinReport.TextFileName));
        if (request is null || result.IsFailure
            || (!result.Left.IsEmpty
                && (stop.IsCancellationRequested || (request.Base is null && result.Campaign.NeedsEveryRun))))
        {
            return;
        }

        // This stays if the suite is stopped or killed meanwhile, so that a merge cannot pass without the comparison.
        (request.BeginReport() with { Doubts = ["it was interrupted"] }).Write(folder.Root);
        try
        {
            stop.ThrowIfCancellationRequested();
            await output.WriteLineAsync();
            await TwinSession.RunAsync(request, folder.Root, output, stop);
        }
        catch (Exception failure) when (failure
            is ClusterException or NodeFlagsException or EngineException or IOException or OperationCanceledException)
        {
            if (!stop.IsCancellationRequested)
                (request.BeginReport() with { Doubts = [ErrorLine.Of(failure.Message)] }).Write(folder.Root);
        }
    }
}
