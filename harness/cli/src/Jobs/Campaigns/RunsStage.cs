using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Judging;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Executes a campaign's scenarios, random plans and runs aimed at instrumentation points.</summary>
internal sealed class RunsStage(ImmutableArray<Fault> faults) : ICampaignStage
{
    public string Name => "runs";

    public async Task RunAsync(StageContext context)
    {
        var (order, folder, campaign) = (context.Order, context.Folder, context.Runs.Campaign);
        var (underWay, launcher) = (new RunUnderWay(folder), new RunLauncher(faults));
        var directed = order.Points is null ? null : new DirectedRuns(order, order.Points, folder);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.Stop);
        await using var waiting = Heartbeat.Start("running", Console.Error, seconds: 60);
        context.Runs = await (directed?.RunAsync(campaign, RunAllAsync) ?? RunAllAsync(campaign, order.Budget));
        if (directed is not null)
            context.Runs = context.Runs with { CodeCoverage = [await directed.WriteReportsAsync(context.Runs)] };

        Task<CampaignResult> RunAllAsync(Campaign planned, TimeSpan budget)
        {
            var estimate = CampaignEstimate.Create(order with { Campaign = planned }, Environment.ProcessorCount);
            var progress = new CampaignProgress(planned, context.Journal.All, estimate, context.Output)
            {
                IsBrief = order.Kind.IsAboutChange,
                Failed = Fail,
            };
            return new CampaignRunner(CarryOutAsync, context.Journal, progress, TimeProvider.System)
            {
                Jobs = order.Jobs,
                Retries = () => !context.SkipsRepeats,
                WriteLatency = order.Subjects.Max(one => one.Support?.Profile.WriteLatency) ?? TimeSpan.Zero,
            }.RunAsync(planned, budget, end.Token);
        }

        // A regression of a fixed bug fails even if the base shares it.
        void Fail(CampaignOutcome run)
        {
            context.HasFailed |= order.Against is null || run.Outcome.NewCauses.Any(cause => !cause.Unfixed.IsEmpty);
            if (context.HasFailed && order.FailsFast)
                end.Cancel();
        }

        async Task<JudgedRun> CarryOutAsync(CampaignRun run, CancellationToken stop)
        {
            var request = order.CreateRequest(run) with { Elections = order.FindSubject(run).Elections };
            var done = await launcher.RunAsync(request, RunPurpose.Campaign, stop, at => underWay.Begin(run.Id, at));
            ShardFile.KeepVerdict(folder, done.Folder);
            return done;
        }
    }
}
