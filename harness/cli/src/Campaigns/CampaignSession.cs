using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Cli.Archives;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>A campaign from its order to its exit code.</summary>
internal static class CampaignSession
{
    private const string Stopping = "\nStopping: the running clusters are removed, which takes a few seconds. "
        + "Finished runs are kept, and the same command resumes the campaign.";

    /// <param name="compare">Records how the invalid runs compare with a base build.</param>
    public static async Task<int> RunAsync(
        CampaignOrder order,
        CampaignTwins twins,
        Func<CampaignResult, CampaignFolder, Task> compare,
        ImmutableArray<Fault> faults,
        TextWriter output,
        Signals signals)
    {
        // The number of jobs is no part of the identity: a campaign can be resumed with another.
        var points = order.Points;
        var identity = await CampaignIdentity.OfAsync(
            (order.ChooseFor?.Invoke(1) ?? order) with { Points = points }, signals.Stop);
        var refusal = CampaignIdentity.WhyNotResumed(order.Store, identity);
        var folder = CampaignFolder.Open(order.Store, identity, DateTimeOffset.UtcNow);
        if (order.ChooseFor is { } choose && CampaignJobs.Planned(folder, order.Jobs) is var jobs && jobs != order.Jobs)
            order = choose(jobs);
        CampaignJobs.ReserveThreads(order.Jobs);
        var underWay = new RunUnderWay(folder);
        while (underWay.Settle() is { } judged)
        {
            ShardFile.KeepVerdict(folder, judged);
            await ArchiveUpload.SendAsync(order.Archive, judged, faults, output, signals.Stop);
        }

        using var journal = new Journal<CampaignEntry>(folder.Journal);
        await AnnounceAsync(order, folder, journal, output);
        if (!folder.IsResumed && refusal is not null)
            await output.WriteLineAsync(refusal);
        var campaign = await BeginAsync(order, folder, output, signals.Stop);
        var shared = CampaignIdentity.SharedByShards(order, identity);
        ShardFile.Write(folder, campaign, order.Shard, shared);
        signals.Answer = again => output.WriteLine(again ? "Aborting." : Stopping);
        var launcher = new RunLauncher(faults);
        var directed = points is null ? null : new DirectedRuns(order, points, folder);
        var otherLoad = twins.BeginAsync(folder, signals.Stop);
        var result = await (directed?.RunAsync(campaign, RunAllAsync) ?? RunAllAsync(campaign, order.Budget));
        if (campaign.FillsBudget || directed is not null)
            ShardFile.Write(folder, result.Campaign, order.Shard, shared);
        await compare(result, folder);
        var coverage = await CampaignCoverage.WriteAsync(order, identity, folder, output, signals.Stop);
        if (directed is not null)
            coverage = coverage.Add(await directed.WriteReportsAsync(result));
        result = result.WithComparisons(folder) with { CodeCoverage = coverage };

        // A campaign that lacks runs which it needs goes on where it ended; any other begins anew.
        if (!signals.Stop.IsCancellationRequested && (result.Left.IsEmpty || !campaign.NeedsEveryRun))
        {
            folder.Close();
            Reduce(result, output, signals.Stop);
        }

        await output.WriteLineAsync();
        return await CampaignReports.WriteAsync(result with { Baseline = order.Baseline }, folder, output);

        Task<CampaignResult> RunAllAsync(Campaign planned, TimeSpan budget)
        {
            var estimate = CampaignEstimate.Create(order with { Campaign = planned }, Environment.ProcessorCount);
            var progress = new CampaignProgress(planned, journal.All, estimate, output);

            // The runs that a diff adds later would fill any budget.
            var allowed = planned.Runs == campaign.Runs ? twins.Extend(budget) : budget;
            return new CampaignRunner(CarryOutAsync, journal, progress, TimeProvider.System)
            {
                Jobs = order.Jobs,
                OtherLoad = otherLoad,
                WriteLatency = order.Subjects.Max(one => one.Support?.Profile.WriteLatency) ?? TimeSpan.Zero,
            }.RunAsync(planned, allowed, signals.Stop);
        }

        async Task<JudgedRun> CarryOutAsync(CampaignRun run, CancellationToken end)
        {
            var subject = order.Subjects.First(candidate => candidate.DriverName == run.Driver);
            await using var waiting = Heartbeat.Start($"running {run.Id}", Console.Error, seconds: 45);
            var request = order.CreateRequest(run) with { Elections = subject.Elections };
            var judged = await launcher.RunAsync(request, RunPurpose.Campaign, end, made => underWay.Begin(run.Id, made));
            ShardFile.KeepVerdict(folder, judged.Folder);
            return judged;
        }
    }

    /// <summary>Puts the runs in order, and records what they test.</summary>
    private static async Task<Campaign> BeginAsync(
        CampaignOrder order, CampaignFolder folder, TextWriter output, CancellationToken stop)
    {
        var campaign = await PrepareAsync(order, output);
        if (campaign.FillsBudget)
            campaign = campaign with { Runs = await EarlierNights.SortAsync(order, output, stop) };
        campaign = campaign with { Tested = await DescribeAsync(order, folder, stop) };
        SubjectFile.Write(folder, campaign.Tested);
        await output.WriteLineAsync(Subjects.Announce(campaign.Tested));
        return campaign;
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

    private static async Task AnnounceAsync(CampaignOrder order, CampaignFolder folder, Journal<CampaignEntry> journal, TextWriter output)
    {
        var runs = order.Campaign.Runs;
        var minutes = CampaignEstimate.Create(order, Environment.ProcessorCount).MinutesLeft(journal.Entries);
        var jobs = order.Jobs > 1 ? $", {order.Jobs} at a time" : "";
        var budget = order.Budget == Timeout.InfiniteTimeSpan ? "" : string.Create(CultureInfo.InvariantCulture, $"; the budget is {order.Budget.TotalMinutes:0.#} min");
        var count = $"{runs.Length} run{(runs.Length == 1 ? "" : "s")}";
        var size = order.Campaign.FillsBudget
            ? $"as many runs as fit{jobs}"
            : order.Points is { IsSweep: true } sweep
            ? $"a survey, then kills at those of {sweep.DiskCalls.Length} disk calls that it executes{jobs}"
            : string.Create(CultureInfo.InvariantCulture, $"{count}{jobs}, about {minutes} min");
        await output.WriteLineAsync($"campaign {order.Campaign.Name}, shard {order.Shard}: {size}{budget}");
        foreach (var subject in order.Subjects)
            await output.WriteLineAsync($"{subject.Driver}");
        await output.WriteLineAsync(folder.IsResumed ? $"resuming {folder.Root}: {journal.Entries.Count} finished so far" : $"folder {folder.Root}");
    }

    /// <summary>Finds out what the campaign will not be able to test, and says so.</summary>
    private static async Task<Campaign> PrepareAsync(CampaignOrder order, TextWriter output)
    {
        var skipped = CampaignPreflight.FindSkipped(order);
        var campaign = order.Campaign.WaiveLacks(skipped);
        var features = order.Subjects.Select(subject => subject.Support).OfType<NodeSupport>()
            .SelectMany(support => NewFeatures.Find(support.Profile.Flags, support.Calls));
        campaign = campaign with { Unsupported = [.. campaign.IsComplete ? skipped : [], .. features] };
        var gaps = CampaignGap.Of(campaign, []).RemoveAll(gap => gap.Item.TestedBy is not null);
        foreach (var gap in gaps)
            await output.WriteLineAsync($"will not be tested: {GapText.Describe(gap)}");
        if (GapText.Remedy(campaign, gaps) is { } remedy)
            await output.WriteLineAsync(remedy);
        return campaign;
    }

    /// <summary>A failure here loses nothing and does not change the verdict.</summary>
    private static void Reduce(CampaignResult result, TextWriter output, CancellationToken stop)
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
