using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;
using Microsoft.Extensions.Time.Testing;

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
        var order = CreateOrder(name) with { FailsFast = failsFast };

        await RunAsync(
            order, folder, new Failing("answers", false), new Failing("runs", false), new Failing("cost", true));

        return string.Join(' ', SkippedStages.Read(folder.Path)?.Names ?? []);
    }

    [Test]
    public async Task A_stage_that_hangs_is_unknown_and_the_next_one_runs()
    {
        using var folder = new TestFolder();

        var context = await RunAsync(CreateOrder("gate"), folder, new Hanging(), new Failing("runs", false));

        Assert.That((context.HasFailed, context.Stop.IsCancellationRequested), Is.EqualTo((true, false)));
        Assert.That(
            CampaignPolicy.Objections(context.Runs.WithComparisons(context.Folder)).Select(one => one.Reason),
            Has.One.EqualTo(
                "the stage \"answers\" was given up after 0 s, while waiting for the end of \"cluster 3\""));
    }

    [Test]
    public async Task A_nightly_announces_the_time_of_all_its_stages() => Assert.That(
        await PlanAsync("nightly", "--generator", "classic", "--no-scenarios", "--budget", "30m"),
        Does.Contain("about 44 min in all").And.Contain("time: lives 4 min, answers 8 min, runs 30 min, cost 1.7 min"));

    [TestCase("pull-request --against /bin/false", "time: answers 6 min,")]
    [TestCase("nightly --generator classic --budget 10m", "time: lives 1 min,")]
    [TestCase("nightly --generator classic --budget 1h", "time: lives 6 min,")]
    public async Task The_announced_time_includes_guard_cases_that_overrun(string words, string time) =>
        Assert.That(await PlanAsync(words.Split(' ')), Does.Contain(time));

    [Test]
    public void Rounds_and_earlier_sessions_share_one_budget()
    {
        var time = new FakeTimeProvider();
        var order = CreateOrder("nightly") with
        {
            Campaign = new("nightly", IsComplete: false, []) { FillsBudget = true },
            Budget = TimeSpan.FromMinutes(40),
            Jobs = 3,
        };
        var budget = new RunBudget(order, [new("earlier", Seconds: 360, Folder: null, Error: null)], time);

        time.Advance(TimeSpan.FromMinutes(9));

        TimeSpan[] left = [budget.FindLeft(0.25), budget.FindLeft(), budget.FindTimeToDeadline()];
        Assert.That(left.Select(one => one.TotalMinutes), Is.EqualTo([0, 29, 33]));
    }

    private static CampaignOrder CreateOrder(string name) => new()
    {
        Kind = CampaignKinds.Find(name),
        Campaign = new(name, IsComplete: false, []),
        AllRuns = [],
        Budget = Timeout.InfiniteTimeSpan,
        Shard = Shard.Whole,
        Subjects = [],
        KnownIssues = KnownIssueChoice.Nothing,
        Store = "",
    };

    private static async Task<StageContext> RunAsync(
        CampaignOrder order, TestFolder folder, params ICampaignStage[] stages)
    {
        using var signals = new Signals(CancellationToken.None);
        using var journal = new Journal<CampaignEntry>(folder.At("runs.jsonl"));
        var context = new StageContext(order, new(folder.Path, IsResumed: false), TextWriter.Null, signals)
        {
            Journal = journal,
            Runs = new(order.Campaign, []),
        };
        await context.RunAsync(stages);
        return context;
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

    private sealed class Hanging : ICampaignStage
    {
        public string Name => "answers";

        public TimeSpan Limit => TimeSpan.Zero;

        public Task RunAsync(StageContext context)
        {
            context.Activity = "cluster 3";
            return Task.Delay(Timeout.Infinite, context.Stop);
        }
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
