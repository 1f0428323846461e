using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class CampaignStagesTests
{
    private const string PullRequest = "pull-request --against /bin/false --known-issues elastickv --drop-known U-70";

    [TestCase(PullRequest, "fixed bugs, answers, runs, repeats on the base, request files, cost")]
    [TestCase($"{PullRequest} --separate --shard 1/3", "runs, repeats on the base, request files")]
    [TestCase($"{PullRequest} --separate --shard 2/3", "answers")]
    [TestCase($"{PullRequest} --separate --shard 3/3", "fixed bugs, cost")]
    [TestCase("pull-request", "runs, request files")]
    [TestCase("gate", "answers, runs, request files, cost")]
    [TestCase("gate --against /bin/false", "lives, answers, runs, repeats on the base, request files, cost")]
    [TestCase("gate --no-encryption", "runs, request files")]
    [TestCase("nightly --generator classic --budget 10m", "lives, answers, runs, request files")]
    [TestCase("nightly --budget 5m --last-good /bin/false", "runs, request files, sorting of new causes")]
    [TestCase("soak --known-issues elastickv --drop-known U-70", "runs, request files")]
    public async Task Each_kind_and_shard_has_its_stages(string words, string stages) =>
        Assert.That(await PlanAsync(words.Split(' ')), Does.Contain($"\nstages: {stages}\n"));

    [TestCase("gate --last-good /bin/false", "for nightly only")]
    [TestCase("nightly --last-good /bin/false --against /bin/true", "give only one")]
    [TestCase("nightly --driver process --last-good missing", "--last-good missing is not a file")]
    public async Task A_wrong_last_good_build_is_refused(string words, string reason) =>
        (await CommandLineRun.OfAsync(["campaign", .. words.Split(' '), "--dry-run"])).IsBadInput(reason);

    [Test]
    public void The_runs_of_a_nightly_leave_time_to_sort_the_causes_that_may_be_old()
    {
        var subject = new CampaignSubject(new(Driver.Process, ""), MachineAbilities.OfContainers, new("process", "a"));
        var order = CreateOrder("nightly") with { Budget = TimeSpan.FromMinutes(30), Jobs = 3, Subjects = [subject] };
        var sorting = order with { LastGood = new(new("process", "/earlier"), TimeSpan.Zero) };

        Assert.That(Reserve(order, "stale-read"), Is.Zero);
        Assert.That(Reserve(sorting, "cleartext"), Is.Zero);
        Assert.That(Reserve(sorting, "stale-read", "stale-read"), Is.EqualTo(2));
        Assert.That(Reserve(sorting, "stale-read", "not-atomic", "left-out", "wrong-order"), Is.EqualTo(6));
        Assert.That(SortingTime.Reserve(sorting, [Show("stale-read")], hasFailed: true), Is.EqualTo(TimeSpan.Zero));

        static double Reserve(CampaignOrder order, params string[] causes) =>
            SortingTime.Reserve(order, causes.Select(Show), hasFailed: false).TotalMinutes;

        static CampaignOutcome Show(string cause) =>
            CampaignSample.Outcome(CampaignSample.Run(cause), Verdict.Invalid, seconds: 60) with
            {
                Judgement = CampaignSample.Judgement(Verdict.Invalid, mechanism: cause),
            };
    }

    [TestCase("")]
    [TestCase(" --against /bin/false")]
    public async Task A_short_nightly_has_time_for_all_guard_cases(string options)
    {
        Assert.That(await FindFirstStageAsync("10m"), Is.EqualTo(await FindFirstStageAsync("20m")));

        async Task<string> FindFirstStageAsync(string budget) =>
            (await PlanAsync($"nightly --budget {budget}{options}".Split(' ')))
                .Split('\n').Single(line => line.StartsWith("time: ", StringComparison.Ordinal)).Split(',')[0];
    }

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

        Assert.That(context.HasFailed);
        Assert.That(
            CampaignPolicy.Objections(context.Runs.WithComparisons(context.Folder)).Select(one => one.Reason),
            Has.One.EqualTo(
                "the stage \"answers\" was given up after 0 s, while waiting for the end of \"cluster 3\""));
    }

    [Test]
    public async Task The_runs_start_beside_the_answers_and_the_cost_after_both()
    {
        using var folder = new TestFolder();
        var (events, began) = (new List<string>(), new TaskCompletionSource());

        await RunAsync(
            CreateOrder("pull-request") with { Jobs = 3 },
            folder,
            new Scripted("answers", _ => NoteAfterAsync(began.Task, "answers")),
            new Scripted("runs", context =>
            {
                began.SetResult();
                return NoteAfterAsync(context.Earlier, "runs");
            }),
            new Scripted("cost", _ => NoteAfterAsync(Task.CompletedTask, "cost")));

        Assert.That(events, Is.EqualTo(["answers", "runs", "cost"]));

        async Task NoteAfterAsync(Task awaited, string name)
        {
            await awaited.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            events.Add(name);
        }
    }

    [TestCase(true)]
    [TestCase(false)]
    public async Task The_peak_of_the_answers_ends_when_they_say_so_or_else_with_them(bool saysSo)
    {
        using var folder = new TestFolder();
        var seen = new TaskCompletionSource<bool>();

        await RunAsync(
            CreateOrder("pull-request") with { Jobs = 3 },
            folder,
            new Scripted("answers", context => saysSo && context.Peak.TrySetResult() ? seen.Task : Task.CompletedTask),
            new Scripted("runs", async context =>
            {
                await context.EarlierPeak;
                seen.SetResult(context.Earlier.IsCompleted);
            }));

        Assert.That(await seen.Task, Is.Not.EqualTo(saysSo));
    }

    [Test]
    public async Task With_fail_fast_a_failure_ends_the_stage_beside_it()
    {
        using var folder = new TestFolder();

        await RunAsync(
            CreateOrder("pull-request") with { Jobs = 3, FailsFast = true },
            folder,
            new Scripted("answers", context => Task.WhenAny(Task.Delay(Timeout.Infinite, context.Stop))),
            new Scripted("runs", new Failing("", false).RunAsync),
            new Scripted("cost", _ => throw new InvalidOperationException()));

        Assert.That(SkippedStages.Read(folder.Path)!.Names, Is.EqualTo(["cost"]));
    }

    [TestCase("pull-request --jobs 3", true)]
    [TestCase("pull-request --jobs 1", false)]
    [TestCase("pull-request --jobs 3 --budget 2m", false)]
    [TestCase("gate --jobs 3", false)]
    public async Task Runs_start_beside_answers_only_if_those_cover_no_less_for_it(string words, bool isBeside)
    {
        const string beside = "runs ([0-9.]+ min more|at the same time),";
        var plan = await PlanAsync([.. words.Split(' '), "--against", "/bin/false"]);

        Assert.That(plan, isBeside ? Does.Match(beside) : Does.Not.Match(beside));
    }

    [Test]
    public void A_pull_request_announces_what_the_last_ones_took_less_what_a_stored_base_saves()
    {
        using var folder = new TestFolder();
        var order = CreateOrder("pull-request") with { Jobs = 2 };
        ICampaignStage[] stages = [new Scripted("answers"), new Scripted("runs")];

        new StageTimes(order, stages, folder.Path).Keep([Took("answers", 200), Took("runs", 200)]);
        Assert.That(Expect(order), Is.EqualTo([200, 200]));

        File.WriteAllText(folder.At("answers"), "");
        Assert.That(Expect(order), Is.EqualTo([150, 225]).Within(0.01));

        new StageTimes(order, stages, folder.Path).Keep([Took("answers", 90), Took("runs", 255)]);
        Assert.That(Expect(order), Is.EqualTo([120, 240]).Within(0.01));
        Assert.That(Expect(order with { Jobs = 1 }), Is.EqualTo([45, 60]).Within(0.01));

        new StageTimes(order with { Jobs = 3 }, stages, folder.Path).Keep([Took("answers", 300), Took("runs", 0)]);
        Assert.That(Expect(order with { Jobs = 3 }), Is.EqualTo([300, 0]).Within(0.01));

        IEnumerable<double> Expect(CampaignOrder next) =>
            new StageTimes(next, stages, folder.Path).Expect([]).Select(stage => stage.Time.TotalSeconds);

        static StageTime Took(string name, int seconds) => new(name, TimeSpan.FromSeconds(seconds), name == "runs");
    }

    [Test]
    public void The_budget_does_not_count_the_time_beside_another_stage()
    {
        var (time, answers) = (new FakeTimeProvider(), new TaskCompletionSource());
        var order = CreateOrder("pull-request") with { Budget = TimeSpan.FromMinutes(10) };
        var budget = new RunBudget(order, [], time, answers.Task);

        time.Advance(TimeSpan.FromMinutes(20));
        answers.SetResult();
        time.Advance(TimeSpan.FromMinutes(1));

        Assert.That(budget.FindLeft().TotalMinutes, Is.EqualTo(9));
    }

    [Test]
    public async Task A_nightly_announces_the_time_of_all_its_stages() => Assert.That(
        await PlanAsync("nightly", "--generator", "classic", "--no-scenarios", "--budget", "30m"),
        Does.Contain("about 45 min in all")
            .And.Contain("time: lives 5 min, answers 8 min, runs 30 min, request files only if needed, cost 1.7"));

    [TestCase("pull-request --against /bin/false", "time: answers 7 min,")]
    [TestCase("nightly --generator classic --budget 10m", "time: lives 5 min,")]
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

    private static async Task<StageRunner> RunAsync(
        CampaignOrder order, TestFolder folder, params ICampaignStage[] stages)
    {
        using var signals = new Signals(CancellationToken.None);
        using var journal = new Journal<CampaignEntry>(folder.At("runs.jsonl"));
        using var runner = new StageRunner(order, new(folder.Path, IsResumed: false), TextWriter.Null, signals)
        {
            Journal = journal,
            Runs = new(order.Campaign, []),
        };
        await runner.RunAsync(stages, new StageTimes(order, stages).Expect([])).WaitAsync(TimeSpan.FromMinutes(1));
        return runner;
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

    private sealed record Scripted(string Name, Func<StageContext, Task>? Work = null) : ICampaignStage
    {
        public TimeSpan Duration => TimeSpan.FromMinutes(1);

        public bool MayStartBeside(ICampaignStage earlier) => Name == "runs";

        public bool IsShortenedBy(string baseFolder) => File.Exists(Path.Combine(baseFolder, Name));

        public Task RunAsync(StageContext context) => Work!(context);
    }

    private sealed record Failing(string Name, bool IsSkippedAfterFailure) : ICampaignStage
    {
        public Task RunAsync(StageContext context)
        {
            context.HasFailed = !context.Stop.IsCancellationRequested;
            return Task.CompletedTask;
        }
    }
}
