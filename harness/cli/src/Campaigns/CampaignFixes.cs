using System.Diagnostics;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Repro;
using Elastickv.Jepsen.Cli.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Sends the request files of fixed bugs, after the runs of a campaign's last shard.</summary>
internal sealed class CampaignFixes
{
    /// <summary>How many run at once. Each has one or two clients, and much of its time is an election.</summary>
    private const int Clusters = 4;

    /// <summary>Leaves room within a minute for the first round of each file, which is always sent.</summary>
    private static readonly TimeSpan PullRequestBudget = TimeSpan.FromSeconds(45);

    private readonly Lock _reporting = new();
    private readonly TimeSpan? _budget;
    private readonly CampaignSubject _subject;
    private readonly ReproFiles _files;
    private readonly List<KnownIssue> _bugs = [];

    /// <param name="name">The campaign as the command line has it.</param>
    /// <exception cref="BadInputException">A file is missing.</exception>
    public CampaignFixes(string name, CampaignOrder order)
    {
        (_subject, _files) = (order.Subjects[0], new ReproFiles(order.KnownIssues));
        _budget = name == CampaignCatalogue.PullRequest ? PullRequestBudget : null;
        if (name is not (CampaignCatalogue.Soak or CampaignCatalogue.CrashSweep)
            && order.Shard.Number == order.Shard.Count)
            _bugs = HarmOrder.Sort(order.KnownIssues.Fixed);
        _files.Check(_bugs);
    }

    public async Task RunAsync(CampaignFolder folder, TextWriter output, CancellationToken stop)
    {
        if (_bugs.Count == 0)
            return;
        var sent = (
            from issue in _bugs
            let file = _files.FindRequests(issue)
            where file is not null
            orderby file.Rounds
            select (Issue: issue, File: file)).ToList();
        if (sent.Count > 0 && !stop.IsCancellationRequested)
            await output.WriteLineAsync($"\nsending the request files of fixed bugs ({sent.Count})");
        await using var progress = Heartbeat.Start("testing fixed bugs", Console.Error);
        var (results, clock) = (new Dictionary<string, FixedBug>(StringComparer.Ordinal), Stopwatch.StartNew());
        var options = new ParallelOptions { MaxDegreeOfParallelism = Clusters };
        await Parallel.ForAsync(0, sent.Count, options, async (at, _) =>
        {
            var (issue, file) = sent[at];
            var share = (_budget - clock.Elapsed) / Math.Ceiling((sent.Count - at) / (double)Clusters);
            Report(Describe(issue, await SendAsync(issue, file, share ?? TimeSpan.MaxValue, stop)));
        });
        FixedBugs.Write(folder.Root, _bugs.Select(bug => results.GetValueOrDefault(bug.Id) ?? DescribeUnsent(bug)));

        void Report(FixedBug bug)
        {
            lock (_reporting)
            {
                results[bug.Id] = bug;
                foreach (var line in stop.IsCancellationRequested ? [] : bug.ListLines(isWhole: true))
                    output.WriteLine($"  {PrintableText.Of(line)}");
            }
        }
    }

    /// <summary>Each file has its own node, so its first result stands.</summary>
    private async Task<ReproResult> SendAsync(
        KnownIssue issue, RequestFile file, TimeSpan limit, CancellationToken stop)
    {
        try
        {
            stop.ThrowIfCancellationRequested();
            await using var cluster = new RequestCluster(_subject.Node, _subject.Setup.ApplyTo(ScenarioOptions.Usual));
            var trial = new RequestTrial(file, cluster) { OtherBugs = _files.FindOtherBugs(issue), TimeLimit = limit };
            return await trial.RunAsync(stop);
        }
        catch (Exception failure) when (stop.IsCancellationRequested
            || failure is ClusterException or NodeFlagsException or PlanException or BadInputException)
        {
            return new(Verdict.Unknown, stop.IsCancellationRequested ? "it was stopped" : failure.Message);
        }
    }

    private FixedBug DescribeUnsent(KnownIssue issue) => _files.FindScenarioName(issue) is { } name
        ? new(issue.Id, $"this campaign did not run the scenario {name}") { Scenario = name }
        : new(issue.Id, "its entry has no reproduction");

    private FixedBug Describe(KnownIssue issue, ReproResult result) => new(issue.Id, result.Reason)
    {
        Verdict = result.Verdict,
        Source = issue.Source,
        Details = [.. result.Details],
        Replay = ShellWords.Join([Executable.Name, "repro", issue.Id, .. _subject.WordsFor(upgrades: false)]),
    };
}
