using System.Collections.Immutable;
using System.Diagnostics;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Runs or resumes a campaign and writes its reports.</summary>
/// <remarks>
/// <see cref="CampaignIdentity"/> selects the folder to resume. <see cref="StageRunner"/> runs the stages, which add to
/// the journal. <see cref="Ledger"/> decides from that, and <see cref="CampaignReports"/> shows the result.
/// </remarks>
internal static class CampaignSession
{
    private const string Stopping = "\nStopping: the running clusters are removed, which takes a few seconds. "
        + "Finished runs are kept, and the same command resumes the campaign.";

    /// <param name="clock">Has run since the start of the command.</param>
    public static async Task<int> RunAsync(
        CampaignOrder order,
        List<ICampaignStage> stages,
        ImmutableArray<Fault> faults,
        TextWriter output,
        Signals signals,
        Stopwatch clock)
    {
        // The number of jobs is no part of the identity: a campaign can be resumed with another.
        var identity = await CampaignIdentity.OfAsync(
            (order.ChooseFor?.Invoke(1) ?? order) with { Points = order.Points }, signals.Stop);
        var upgrade = new SuiteUpgrade(order.Campaign, faults);
        var adoption = upgrade.Adopt(order.Store, identity);
        var refusal = CampaignIdentity.WhyNotResumed(order.Store, identity);
        var folder = CampaignFolder.Open(order.Store, identity, DateTimeOffset.UtcNow);
        if (order.ChooseFor is { } choose && CampaignJobs.Planned(folder, order.Jobs) is var jobs && jobs != order.Jobs)
            order = choose(jobs) with { Points = order.Points };
        CampaignJobs.ReserveThreads(order.Jobs);
        using var journal = new CampaignJournal(folder, ActiveTrial.Current.Journal, faults);
        var times = await StageTimes.FindAsync(order, stages, signals.Stop);
        var expected = times.Expect(journal.Resumed);
        output.WriteLine(CampaignPreview.Summarize(order, expected, times.IsStored));
        output.WriteLine(folder.IsResumed
            ? $"resuming {folder.Root}: {journal.Resumed.Count} finished so far"
            : $"folder {folder.Root}");
        if ((folder.IsResumed ? adoption : refusal) is { } note)
            output.WriteLine(note);
        var campaign = await BeginAsync(order, folder, output, signals.Stop);
        var origin = new ShardOrigin(
            order.Shard, upgrade.ChooseShared(folder, CampaignIdentity.SharedByShards(order, identity)));
        var plan = new JournalRecord.Planned(campaign, origin, Path.GetFileName(folder.Root));
        plan = await PlanAsync(order, stages, journal, plan, signals.Stop);
        signals.OnSignal = again => output.WriteLine(again ? "Aborting." : Stopping);
        await KilledRuns.CheckAsync(order, journal, faults, output, signals.Stop);

        output = TextWriter.Synchronized(output);
        var deadline = SortingTime.FindDeadline(order, clock.Elapsed);
        using var queue = MachineQueue.Open(deadline, order.Store, output, signals.Stop, clock.Elapsed);
        using var runner = new StageRunner(order, folder, queue, output, signals)
        {
            Journal = journal,
            Runs = new(campaign, []),
        };
        var end = await runner.RunAsync(stages, expected);
        await ActiveTrial.Current.Journal.NameListedAsync(queue.End);
        var confirmations = await Task.WhenAll(order.Subjects.Select(subject =>
            subject.Known.Trials?.ReadAsync(signals.Abandon) ?? Task.FromResult(subject.Known.Confirmations)));
        runner.Runs = runner.Runs with { Campaign = runner.Runs.Campaign.WithConfirmations(confirmations) };
        journal.Add(plan with { Campaign = runner.Runs.Campaign });
        var coverage = await CampaignCoverage.WriteAsync(order.Store, campaign, folder, output, signals.Stop);
        if (order.Points is { } targets)
            coverage = coverage.Add(new DirectedRuns(order, targets, folder).Record(runner.Runs, journal).Describe());

        // The folder stays open for resuming after an interruption or while required runs remain.
        var lacksRuns = runner.Runs.LacksRuns
            || (campaign.NeedsEveryRun && (!end.Overdue.IsEmpty || runner.Runs.Final.Any(run => run.Entry.GivenUp)));
        var isOver = !signals.Stop.IsCancellationRequested && (!lacksRuns || (runner.HasFailed && order.FailsFast));
        journal.Add(end with { IsOver = isOver });
        var result = journal.Decide() with { CodeCoverage = coverage, Baseline = order.Baseline };
        if (isOver)
        {
            folder.Close();
            using var late = CancellationTokenSource.CreateLinkedTokenSource(signals.Stop);
            if (queue.HasDeadline)
                late.CancelAfter(queue.TimeLeft + (MachineQueue.FindEnding(order.Budget) / 2));
            CompressPassedRuns(result, output, late.Token);
            if (!folder.IsResumed && result.Verdict == Verdict.Valid)
                times.Keep(clock.Elapsed);
        }

        output.WriteLine();
        return await CampaignReports.WriteAsync(result, folder, output);
    }

    /// <summary>Orders the runs and records which builds they test.</summary>
    private static async Task<Campaign> BeginAsync(
        CampaignOrder order, CampaignFolder folder, TextWriter output, CancellationToken stop)
    {
        var campaign = Prepare(order, output);
        if (campaign.FillsBudget)
            campaign = campaign with { Runs = await EarlierNights.SortAsync(order, output, stop) };
        campaign = campaign with { Tested = await DescribeAsync(order, folder, stop) };
        output.WriteLine(Subjects.Announce(campaign.Tested));
        return campaign;
    }

    /// <summary>
    /// Records what the campaign needs. A night needs only the runs that earlier ones have left open.
    /// </summary>
    private static async Task<JournalRecord.Planned> PlanAsync(
        CampaignOrder order,
        List<ICampaignStage> stages,
        CampaignJournal journal,
        JournalRecord.Planned plan,
        CancellationToken stop)
    {
        List<BaseBuild> bases = [.. new[] { order.Against, order.LastGood }.OfType<BaseBuild>()];
        var names = await Task.WhenAll(bases.Select(one => one.IdentifyAsync(stop)));
        plan = plan with
        {
            Stages = [.. stages.Select(stage => stage.Name)],
            Previous = journal.Earlier.LastOrDefault()?.Head.Id,
            Base = bases is [] ? null : string.Join(' ', names),
        };
        var needed = plan.Campaign.Runs.RemoveAll(run => !plan.Campaign.Needs(run));
        journal.Add(plan with { Campaign = plan.Campaign with { Runs = needed } });
        if (bases is not [])
            journal.Add(new JournalRecord.Surveyed(BaseSight.Unasked));
        if (order.Baseline is { Open: var open })
            journal.Add(new JournalRecord.Carried(open));
        return plan;
    }

    private static async Task<Provenance> DescribeAsync(
        CampaignOrder order, CampaignFolder folder, CancellationToken stop)
    {
        var subjects = await Task.WhenAll(
            order.Subjects.Select(subject => Subjects.InspectAsync(subject.Recorded, engine: null, stop)));
        var defect = (order.Campaign.Runs.FirstOrDefault()?.Plan.Settings
            ?? order.Subjects[0].Setup.ApplyTo(RandomPlans.Defaults)).Defect;
        return new Provenance(
            [.. subjects.Select(subject => subject with { Defect = defect })], new RunFolder(folder.Root).TimeInName);
    }

    /// <summary>Determines and prints the campaign's expected coverage gaps.</summary>
    private static Campaign Prepare(CampaignOrder order, TextWriter output)
    {
        var skipped = CampaignPreflight.FindSkipped(order);
        var campaign = order.Campaign.WaiveLacks(skipped);
        var features = order.Subjects.Select(subject => subject.Support).OfType<NodeSupport>()
            .SelectMany(support => NewFeatures.Find(
                support.Profile.Flags, support.Abilities.EncryptionFlags, support.Calls, support.Profile.Features));
        var untested = FeatureRuns.FindUntested(order).ToList();
        var planned = campaign.IsComplete ? skipped.Concat(CampaignPreflight.ListNightlyFaults(order.AllRuns)) : [];
        campaign = campaign with { Unsupported = [.. planned, .. features, .. untested] };
        foreach (var item in untested)
            output.WriteLine(ErrorLine.Of($"will not be tested: {item.Name}: {item.Why}"));
        var gaps = CampaignGap.Of(campaign, []).RemoveAll(gap => gap.Item.TestedBy is not null);
        foreach (var gap in gaps.Where(gap => !gap.IsWaived))
            output.WriteLine($"will not be tested: {GapText.Describe(gap)}");
        if (GapText.Remedy(campaign, gaps) is { } remedy)
            output.WriteLine(remedy);
        return campaign;
    }

    /// <summary>Compresses the runs that passed. A failure loses no data and does not affect the verdict.</summary>
    private static void CompressPassedRuns(CampaignResult result, TextWriter output, CancellationToken stop)
    {
        using var progress = Heartbeat.Start("compressing the runs that passed", Console.Error);
        try
        {
            CampaignStorage.Reduce(result, stop);
        }
        catch (Exception e) when (e
            is IOException or UnauthorizedAccessException or StoreException or OperationCanceledException)
        {
            output.WriteLine(ErrorLine.Of($"Some runs were not compressed: {e.Message}"));
        }
    }
}
