using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Executes a campaign's scenarios, random plans and runs aimed at instrumentation points.</summary>
internal sealed class RunsStage(CampaignOrder order, ImmutableArray<Fault> faults) : ICampaignStage
{
    public string Name => "runs";

    public TimeSpan Duration => CampaignEstimate.EstimateRuns(order, []);

    public bool MayStartBeside(ICampaignStage earlier) => LeavesRoom(earlier);

    /// <summary>Whether runs may start beside a stage. The later stages that need their results may then too.</summary>
    public static bool LeavesRoom(ICampaignStage stage) => stage is FixedBugsStage or AnswersStage { LeavesRoom: true };

    public async Task RunAsync(StageContext context)
    {
        var (folder, campaign, time) = (context.Folder, context.Runs.Campaign, context.Queue.Time);
        var whole = order.AddsRuns || !context.Queue.HasDeadline ? context.TimeLeft : context.Queue.TimeLeft;
        var budget = new RunBudget(order, context.Journal.Resumed, whole, time);
        var part = context.Progress.Add(Duration);
        using var late = new CancellationTokenSource(order.AddsRuns ? budget.UntilCut : Timeout.InfiniteTimeSpan, time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.Stop, late.Token);
        var launcher = new RunLauncher(faults);
        var directed = order.Points is null ? null : new DirectedRuns(order, order.Points, folder);
        context.Runs = await (directed?.RunAsync(campaign, RunAllAsync) ?? RunAllAsync(campaign, share: 1));

        Task<CampaignResult> RunAllAsync(Campaign planned, double share)
        {
            var made = context.Journal.ListAttempts().Select(attempt => attempt.Entry).ToList();
            var progress = new CampaignProgress(planned, made, context.Output)
            {
                IsBrief = order.Kind.IsAboutChange,
                Failed = Fail,
            };
            part.Measure = () => planned.FillsBudget
                ? new(1 - (budget.UntilEnd / whole), $"{progress.Done} runs")
                : progress.Measure();
            return new CampaignRunner(CarryOutAsync, context.Journal, progress, context.Queue)
            {
                Jobs = order.Jobs,
                Grace = budget.Grace,
                FailsEarly = order.Kind.IsAboutChange,
                Reserve = done => share < 1 ? TimeSpan.Zero : SortingTime.Reserve(order, done, context.HasFailed),
                SpareTime = () => context.HasFailed ? TimeSpan.Zero : context.EstimateEarlier(),
                Retries = () => !context.SkipsRepeats,
                WriteLatency = order.Subjects.Max(one => one.Support?.Profile.WriteLatency) ?? TimeSpan.Zero,
            }.RunAsync(planned, budget.FindLeft(share), end.Token);
        }

        // A regression of a fixed bug fails even if the base shares it.
        void Fail(CampaignOutcome run) =>
            context.HasFailed |= order is { Against: null, LastGood: null } || run.Outcome.NewCauses.Any(cause =>
                !cause.Unfixed.IsEmpty || (order.LastGood is not null && CauseGravity.IsGrave(cause)));

        async Task<JudgedRun> CarryOutAsync(CampaignRun run, CancellationToken stop)
        {
            var request = order.CreateRequest(run) with { Elections = order.FindSubject(run).Elections };
            RunFolder? begun = null;
            try
            {
                return await launcher.RunAsync(
                    request,
                    RunPurpose.Campaign,
                    stop,
                    at => context.Journal.Add(new JournalRecord.RunBegan(run, (begun = at).Root)));
            }
            catch (OperationCanceledException) when (late.IsCancellationRequested && File.Exists(begun?.Verdict))
            {
                // It was checked, and has shown nothing.
                RunStore.Discard(begun!);
                throw;
            }
        }
    }
}
