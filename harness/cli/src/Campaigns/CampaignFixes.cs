using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Repro;
using Elastickv.Jepsen.Cli.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Sends the request files of fixed bugs, after the runs of a campaign's last shard.</summary>
internal sealed class CampaignFixes
{
    private readonly CampaignSubject _subject;
    private readonly ReproFiles _files;
    private readonly List<KnownIssue> _bugs = [];

    /// <param name="name">The campaign as the command line has it.</param>
    /// <exception cref="BadInputException">A file is missing.</exception>
    public CampaignFixes(string name, CampaignOrder order)
    {
        (_subject, _files) = (order.Subjects[0], new ReproFiles(order.KnownIssues));
        if (name is not (CampaignCatalogue.Soak or CampaignCatalogue.CrashSweep)
            && order.Shard.Number == order.Shard.Count)
            _bugs = HarmOrder.Sort(order.KnownIssues.Fixed);
        _files.Check(_bugs);
    }

    public async Task RunAsync(CampaignFolder folder, TextWriter output, CancellationToken stop)
    {
        if (_bugs.Count == 0)
            return;
        var files = _bugs.Select(issue => (Issue: issue, File: _files.FindRequests(issue))).ToList();
        var results = files.Where(one => one.File is null).Select(one => DescribeUnsent(one.Issue)).ToList();
        if (results.Count < files.Count)
            await output.WriteLineAsync($"\nsending the request files of fixed bugs ({files.Count - results.Count})");
        await using var progress = Heartbeat.Start("testing fixed bugs", Console.Error);
        var settings = _subject.Setup.ApplyTo(ScenarioOptions.Usual);
        var sent = files.Where(one => one.File is not null);
        foreach (var (issue, file) in sent)
        {
            var result = await ConfirmAsync(() => RequestTrial.RunAsync(file!, _subject.Node, settings, null, stop), stop);
            results.Add(Describe(issue, result));
            foreach (var line in stop.IsCancellationRequested ? [] : results[^1].ListLines(isWhole: true))
                await output.WriteLineAsync($"  {PrintableText.Of(line)}");
        }

        FixedBugs.Write(folder.Root, results);
    }

    /// <summary>Files share a node to save its start, so a failure counts only if it repeats on a new one.</summary>
    internal static async Task<ReproResult> ConfirmAsync(Func<Task<ReproResult>> send, CancellationToken stop)
    {
        var first = await TryAsync();
        if (first.Verdict == Verdict.Valid)
            return first;
        var second = await TryAsync();
        return second.Verdict == Verdict.Valid
            ? second with { Reason = $"{second.Reason} on a new node; at the first try, {first.Reason}" }
            : second;

        async Task<ReproResult> TryAsync()
        {
            try
            {
                stop.ThrowIfCancellationRequested();
                return await send();
            }
            catch (Exception failure)
                when (failure is ClusterException or NodeFlagsException or BadInputException || stop.IsCancellationRequested)
            {
                return new(Verdict.Unknown, stop.IsCancellationRequested ? "it was stopped" : failure.Message);
            }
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
