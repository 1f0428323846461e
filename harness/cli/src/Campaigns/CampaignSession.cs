using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Cli.Archives;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>A campaign from its order to its exit code.</summary>
internal static class CampaignSession
{
    /// <summary>The file that a step of GitHub's CI shows on the page of its job.</summary>
    private const string StepSummary = "GITHUB_STEP_SUMMARY";

    private const string Stopping = "\nStopping: the running clusters are removed, which takes a few seconds. "
        + "Finished runs are kept, and the same command resumes the campaign.";

    public static async Task<int> RunAsync(CampaignOrder order, ImmutableArray<Fault> faults, TextWriter output, Signals signals)
    {
        // The number of jobs is no part of the identity: a campaign can be resumed with another.
        var identity = await CampaignIdentity.OfAsync(order.ChooseFor?.Invoke(1) ?? order, signals.Stop);
        var folder = CampaignFolder.Open(order.Store, identity, DateTimeOffset.UtcNow);
        order = order.ChooseFor?.Invoke(CampaignJobs.Planned(folder, order.Jobs)) ?? order;
        CampaignJobs.ReserveThreads(order.Jobs);
        var underWay = new RunUnderWay(folder);
        while (underWay.Settle() is { } judged)
            await ArchiveUpload.SendAsync(order.Archive, judged, faults, output, signals.Stop);
        using var journal = new Journal<CampaignEntry>(folder.Journal);
        await AnnounceAsync(order, folder, journal, output);
        if (order.Campaign.IsComplete)
            order = order with
            {
                Campaign = order.Campaign with
                {
                    Unsupported = await CampaignPreflight.FindSkippedAsync(order, output, signals.Stop)
                }
            };
        await AnnounceGapsAsync(order.Campaign, output);
        signals.Answer = again => output.WriteLine(again ? "Giving up." : Stopping);
        var launcher = new CampaignLauncher(order.Store, order.Archive, faults);
        var runner = new CampaignRunner(
            (run, end) => launcher.RunAsync(order.Subjects.First(subject => subject.DriverName == run.Driver), run.Plan, run.Name, end, made => underWay.Begin(run.Id, made)),
            journal,
            new CampaignProgress(order.Campaign, journal.Entries.Select(entry => entry.Id), output),
            TimeProvider.System)
        {
            Jobs = order.Jobs,
        };
        var result = await runner.RunAsync(order.Campaign, order.Budget, signals.Stop);
        // A complete campaign that lacks runs goes on where it ended; any other begins anew.
        if (!signals.Stop.IsCancellationRequested && (result.Left.IsEmpty || !order.Campaign.IsComplete))
            folder.Close();
        await ReportAsync(result, folder, output);
        return result.IsFailure ? ExitCode.Failure : ExitCode.Of(result.Verdict);
    }

    private static async Task AnnounceAsync(CampaignOrder order, CampaignFolder folder, Journal<CampaignEntry> journal, TextWriter output)
    {
        var time = order.Campaign.Runs.Aggregate(TimeSpan.Zero, (sum, run) => sum + CampaignTimes.Usual(run.Plan)) / order.Jobs;
        var jobs = order.Jobs > 1 ? $", {order.Jobs} at a time" : "";
        var budget = order.Budget == Timeout.InfiniteTimeSpan ? "" : string.Create(CultureInfo.InvariantCulture, $"; the budget is {order.Budget.TotalMinutes:0.#} min");
        await output.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"campaign {order.Campaign.Name}, shard {order.Shard}: {order.Campaign.Runs.Length} runs{jobs}, about {time.TotalMinutes:0} min{budget}"));
        foreach (var subject in order.Subjects)
            await output.WriteLineAsync($"{subject.Driver}");
        await output.WriteLineAsync(folder.IsResumed ? $"going on with {folder.Root}: {journal.Entries.Count} runs are recorded" : $"folder {folder.Root}");
    }

    private static async Task AnnounceGapsAsync(Campaign campaign, TextWriter output)
    {
        var gaps = CampaignGap.Of(campaign, []);
        foreach (var gap in gaps)
            await output.WriteLineAsync($"will not be tested: {GapText.Describe(gap)}");
        if (GapText.Remedy(campaign, gaps) is { } remedy)
            await output.WriteLineAsync(remedy);
    }

    private static async Task ReportAsync(CampaignResult result, CampaignFolder folder, TextWriter output)
    {
        var (summary, markdown) = (CampaignSummary.Of(result), MarkdownSummary.Of(result));
        await File.WriteAllTextAsync(folder.Summary, summary);
        await File.WriteAllTextAsync(folder.Markdown, markdown);
        await using (var verdict = File.Create(folder.Verdict))
            CampaignVerdictFile.Write(result, verdict);
        await using (var junit = File.Create(folder.JUnit))
            JUnitReport.Write(result, junit);
        if (Environment.GetEnvironmentVariable(StepSummary) is { Length: > 0 } page)
            await File.AppendAllTextAsync(page, markdown);
        await output.WriteLineAsync();
        await output.WriteAsync(summary);
        await output.WriteLineAsync($"\n{folder.Root} has verdict.json, junit.xml and summary.md");
    }
}
