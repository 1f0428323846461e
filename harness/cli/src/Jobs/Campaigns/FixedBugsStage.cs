using System.Diagnostics;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Replays the requests that reproduced now-fixed bugs, as regression tests in a campaign's last shard.
/// </summary>
internal sealed class FixedBugsStage : ICampaignStage
{
    /// <summary>The files that are usually sent at a time, and the most with Docker, whose networks are few.</summary>
    private const int Clusters = 4;

    private const int SecondsPerBug = 6;

    private readonly Lock _reporting = new();
    private readonly CampaignSubject _subject;
    private readonly ReproFiles _files;
    private readonly List<KnownIssue> _bugs;

    /// <summary>The time that the files have taken, summed over their clusters.</summary>
    private long _spentTicks;

    private FixedBugsStage(CampaignOrder order, List<KnownIssue> bugs)
    {
        (_subject, _files, _bugs) = (order.Subjects[0], new ReproFiles(order.KnownIssues), bugs);
        _files.Check(bugs);
    }

    public string Name => "fixed bugs";

    public TimeSpan Duration => TimeSpan.FromSeconds(SecondsPerBug * Math.Ceiling(_bugs.Count / (double)Clusters));

    /// <summary>Creates the stage, or returns null if this shard tests no fixed bugs.</summary>
    /// <exception cref="BadInputException">A file is missing.</exception>
    public static FixedBugsStage? Plan(CampaignOrder order) =>
        order.Kind.TestsFixedBugs && order.Shard.Number == order.Shard.Count
        && HarmOrder.Sort(order.KnownIssues.Fixed) is [_, ..] bugs
            ? new(order, bugs)
            : null;

    public async Task RunAsync(StageContext context)
    {
        // A bug that came back before the campaign was interrupted gets no second chance.
        var results = context.Journal.Decide().Find<FixedBugsResult>()!.Sent
            .Where(bug => bug.Verdict == Verdict.Invalid && _bugs.Exists(issue => issue.Id == bug.Id))
            .ToDictionary(bug => bug.Id, StringComparer.Ordinal);
        context.HasFailed |= results.Count > 0;
        var sent = (
            from issue in _bugs
            let file = _files.FindRequests(issue)
            where file is not null && !results.ContainsKey(issue.Id)
            orderby IsOptional(issue), file.Rounds
            select (Issue: issue, File: file)).ToList();
        context.Details.WriteLine($"sending the request files of fixed bugs ({sent.Count})");
        var isNight = context.Order.Campaign.FillsBudget && context.Queue.HasDeadline;
        var share = isNight ? context.Queue.TimeLeft / 2 : (TimeSpan?)null;
        var budget = (context.Order.Kind.FixedBugsBudget ?? share) * Clusters;
        context.Progress.Add(Duration).Measure = () => WorkShare.Of(results.Count, _bugs.Count, "fixed bugs");
        await Task.WhenAll(Enumerable.Range(0, sent.Count).Select(TestAsync));
        foreach (var bug in _bugs.Where(issue => !results.ContainsKey(issue.Id)))
            context.Journal.Add(new JournalRecord.BugTested(DescribeUnsent(bug)));

        async Task TestAsync(int at)
        {
            var (issue, file) = sent[at];
            var bug = Describe(issue, await SendAsync(issue, file, FindShare, context));
            if (bug is { Verdict: Verdict.Unknown, IsOtherFailure: false } && context.HasFailedFast)
                bug = new FixedBug(issue.Id, "the campaign had already failed");
            context.Journal.Add(new JournalRecord.BugTested(bug));
            lock (_reporting)
            {
                results[bug.Id] = bug;
                foreach (var line in context.Stop.IsCancellationRequested ? [] : bug.ListLines().Take(1))
                    (bug.Fails ? context.Output : context.Details).WriteLine($"  {PrintableText.Of(line)}");
            }

            context.HasFailed |= bug.Verdict == Verdict.Invalid;

            TimeSpan FindShare() => budget is { } all && (isNight || !issue.IsOfEncryption)
                ? (all - new TimeSpan(Interlocked.Read(ref _spentTicks))) / Math.Max(Clusters, sent.Count - at)
                : TimeSpan.MaxValue;
        }
    }

    private static bool IsOptional(KnownIssue issue) => issue is { IsFixed: true, IsOfEncryption: false };

    /// <summary>Runs a bug's request file on a fresh cluster, so no retry is needed.</summary>
    private async Task<ReproResult> SendAsync(
        KnownIssue issue, RequestFile file, Func<TimeSpan> findLimit, StageContext context)
    {
        var (node, stop) = (context.CountPointsOf(_subject.Node), context.Stop);
        try
        {
            using var admission = await context.Queue.EnterAsync(
                new(WorkKind.Life, MachineCheck.UsualNodes, Cores: 0.2)
                {
                    // A pull request tests encryption first, and the other fixed bugs when the lives leave room.
                    Rank = context.Order.Kind.IsAboutChange && IsOptional(issue) ? int.MaxValue : -1,
                    Pool = node.Driver == RunSubject.DockerDriver ? (this, Clusters) : null,
                },
                stop);
            if (issue.IsFixed && findLimit() <= TimeSpan.Zero)
                return new(Verdict.Unknown, "the time for fixed bugs ran out; repro --fixed has no such limit");
            using var test = ActiveTrial.BeginTest($"the test of {issue.Id}");
            await using var cluster = new RequestCluster(node, _subject.Setup.ApplyTo(ScenarioSetup.Usual));
            var trial = new RequestTrial(file, cluster)
            {
                Bug = issue,
                OtherBugs = _files.FindOtherBugs(issue),
                TimeLimit = findLimit(),
                Open = context.Order.KnownIssues.Issues,
            };
            var began = Stopwatch.GetTimestamp();
            var result = await ShortageWatch.GuardAsync(trial.RunAsync, stop);
            if (trial.TimeLimit < TimeSpan.MaxValue)
                Interlocked.Add(ref _spentTicks, Stopwatch.GetElapsedTime(began).Ticks);
            if (!result.IsUntested(issue))
                test.Finish();
            return result;
        }
        catch (Exception failure) when (stop.IsCancellationRequested
            || failure is ClusterException or NodeFlagsException or PlanException or BadInputException
                or DeadlineException)
        {
            return new(Verdict.Unknown, stop.IsCancellationRequested ? "it was stopped" : failure.Message);
        }
    }

    private FixedBug DescribeUnsent(KnownIssue issue) => _files.FindScenarioName(issue) is { } name
        ? new(issue.Id, $"this campaign did not run the scenario {name}") { Scenario = name }
        : new(issue.Id, "its entry has no reproduction");

    private FixedBug Describe(KnownIssue issue, ReproResult result) => new(issue.Id, result.Reason)
    {
        Verdict = result.IsUntested(issue) ? null : result.Verdict,
        IsOtherFailure = result.IsOtherFailure,
        Source = result.IsOtherFailure ? [] : issue.Source,
        Details = [.. result.Details],
        Replay = ShellWords.Join([Executable.Name, "repro", issue.Id, .. _subject.GetReplayArguments(upgrades: false)]),
    };
}
