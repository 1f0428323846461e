using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class CampaignStagesTests
{
    private const string PullRequest = "pull-request --against /bin/false --known-issues elastickv --drop-known U-70";

    [TestCase(PullRequest, "fixed bugs, answers, runs, repeats on the base, cost")]
    [TestCase($"{PullRequest} --separate --shard 1/3", "runs, repeats on the base")]
    [TestCase($"{PullRequest} --separate --shard 2/3", "answers")]
    [TestCase($"{PullRequest} --separate --shard 3/3", "fixed bugs, cost")]
    [TestCase("pull-request", "runs")]
    [TestCase("gate", "answers, runs, cost")]
    [TestCase("gate --against /bin/false", "lives, answers, runs, repeats on the base, cost")]
    [TestCase("gate --no-encryption", "runs")]
    [TestCase("nightly --generator classic --budget 10m", "lives, answers, runs")]
    [TestCase("soak --known-issues elastickv --drop-known U-70", "runs")]
    public async Task Each_kind_and_shard_has_its_stages(string words, string stages) =>
        Assert.That(await PlanAsync(words.Split(' ')), Does.Contain($"\nstages: {stages}\n"));

    [TestCase("", false)]
    [TestCase("\"complete\": true,", true)]
    [TestCase("\"complete\": true, \"known-scenarios\": false,", false)]
    [TestCase("\"known-scenarios\": true,", true)]
    public async Task A_file_runs_what_it_lists_and_names_what_is_added(string keys, bool adds)
    {
        using var folder = new TestFolder();
        var file = folder.At("one.json");
        await File.WriteAllTextAsync(file, $$"""{ {{keys}} "parts": [{"scenarios": ["rollout-quiet"]}]}""");

        Assert.That(
            await PlanAsync(file, "--known-issues=elastickv"),
            Does.Match(adds ? "added for known bugs.*compaction-then-restart" : ": 1 run,"));
    }

    [TestCase("pull-request", false, ExpectedResult = "cost")]
    [TestCase("gate", false, ExpectedResult = "")]
    [TestCase("gate", true, ExpectedResult = "runs cost")]
    public async Task<string> A_failure_skips_later_stages(string name, bool failsFast)
    {
        using var folder = new TestFolder();
        using var signals = new Signals(CancellationToken.None);
        using var journal = new Journal<CampaignEntry>(folder.At("runs.jsonl"));
        var order = new CampaignOrder
        {
            Kind = CampaignKinds.Find(name),
            Campaign = new(name, IsComplete: false, []),
            FailsFast = failsFast,
            AllRuns = [],
            Budget = Timeout.InfiniteTimeSpan,
            Shard = Shard.Whole,
            Subjects = [],
            KnownIssues = KnownIssueChoice.Nothing,
            Store = folder.Path,
        };
        var context = new StageContext(order, new(folder.Path, IsResumed: false), TextWriter.Null, signals)
        {
            Journal = journal,
            Runs = new(order.Campaign, []),
        };

        await context.RunAsync([new Failing("answers", false), new Failing("runs", false), new Failing("cost", true)]);

        return string.Join(' ', SkippedStages.Read(folder.Path)?.Names ?? []);
    }

    private static async Task<string> PlanAsync(params string[] words)
    {
        using var folder = new TestFolder();
        var run = await CommandLineRun.OfAsync(
            ["campaign", .. words, "--dry-run", "--node-binary", "/bin/true", "--store", folder.Path]);
        Assert.That(run.Code, Is.Zero, run.Error);
        Assert.That(Directory.GetFileSystemEntries(folder.Path), Is.Empty);
        return run.Output;
    }

    private sealed record Failing(string Name, bool IsSkippedAfterFailure) : ICampaignStage
    {
        public Task RunAsync(StageContext context)
        {
            context.HasFailed = true;
            return Task.CompletedTask;
        }
    }
}
