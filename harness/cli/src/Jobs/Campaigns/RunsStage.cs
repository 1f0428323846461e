using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Executes a campaign's scenarios, random plans and runs aimed at instrumentation points.</summary>
internal sealed class RunsStage(CampaignOrder order, ImmutableArray<Fault> faults) : ICampaignStage
{
    public string Name => "runs";

    public TimeSpan Duration => CampaignEstimate.EstimateRuns(order, []);

    /// <summary>Leaves time to check and repeat the last runs. Each run also has its own deadline.</summary>
    public TimeSpan Limit =>
        order.Budget == Timeout.InfiniteTimeSpan ? order.Budget : (2 * order.Budget) + ICampaignStage.MaxOvertime;

    public bool MayStartBeside(ICampaignStage earlier) => earlier is AnswersStage { LeavesRoom: true };

    public async Task RunAsync(StageContext context)
    {
        var (folder, campaign) = (context.Folder, context.Runs.Campaign);
        var budget = new RunBudget(order, context.Journal.Entries, TimeProvider.System, context.Earlier);
        var rare = new RareFindings(faults, context.Output) { Accepts = order.AcceptsRare };
        var (underWay, launcher) = (new RunUnderWay(folder), new RunLauncher(faults));
        var directed = order.Points is null ? null : new DirectedRuns(order, order.Points, folder);
        await using var waiting = context.StartProgress(seconds: 60);
        context.Runs = await (directed?.RunAsync(campaign, RunAllAsync) ?? RunAllAsync(campaign, share: 1));

        Task<CampaignResult> RunAllAsync(Campaign planned, double share)
        {
            var estimate = CampaignEstimate.Create(order with { Campaign = planned }, Environment.ProcessorCount);
            var progress = new CampaignProgress(planned, context.Journal.All, estimate, context.Output)
            {
                IsBrief = order.Kind.IsAboutChange,
                Failed = Fail,
            };
            return new CampaignRunner(CarryOutAsync, context.Journal, progress, TimeProvider.System)
            {
                SharesBudget = true,
                Jobs = CampaignJobs.Fit(order.Jobs, order.Store, context.Output),
                Earlier = context.Earlier,
                EarlierPeak = context.EarlierPeak,
                JobsBeside = order.JobsBeside,
                Reserve = done => share < 1 ? TimeSpan.Zero : SortingTime.Reserve(order, done, context.HasFailed),
                Retries = () => !context.SkipsRepeats,
                WriteLatency = order.Subjects.Max(one => one.Support?.Profile.WriteLatency) ?? TimeSpan.Zero,
            }.RunAsync(planned, budget.FindLeft(share), context.Stop);
        }

        // A regression of a fixed bug fails even if the base shares it.
        void Fail(CampaignOutcome run) =>
            context.HasFailed |= order is { Against: null, LastGood: null } || run.Outcome.NewCauses.Any(cause =>
                !cause.Unfixed.IsEmpty || (order.LastGood is not null && CauseGravity.IsGrave(cause)));

        async Task<JudgedRun> CarryOutAsync(CampaignRun run, CancellationToken stop)
        {
            var request = order.CreateRequest(run) with { Elections = order.FindSubject(run).Elections };
            var timed = request with { TimeLeft = budget.FindTimeToDeadline };
            var done = await launcher.RunAsync(timed, RunPurpose.Campaign, stop, at => underWay.Begin(run.Id, at));

            // Unless the finding may pass, a comparison with the base makes the repeats, and --fail-fast wants none.
            if (!context.SkipsRepeats && order.LastGood is null
                && (order.AcceptsRare || order is { Against: null, FailsFast: false }))
                done = await rare.RepeatAsync(request, done, stop);
            ShardFile.KeepVerdict(folder, done.Folder);
            return done;
        }
    }
}
