using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class CampaignStagesTests
{
    private const string PullRequest = "pull-request --against /bin/false --known-issues elastickv --drop-known U-70";

    [TestCase(PullRequest, "fixed bugs, answers, runs, repeats on the base, request files, returned bugs, cost")]
    [TestCase($"{PullRequest} --separate --shard 1/3", "runs, repeats on the base, request files, returned bugs")]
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

    [TestCase(PullRequest, ExpectedResult = true)]
    [TestCase($"{PullRequest} --shard 1/2", ExpectedResult = false)]
    [TestCase($"{PullRequest} --no-encryption", ExpectedResult = false)]
    [TestCase($"{PullRequest} --require-promises all", ExpectedResult = false)]
    [TestCase("pull-request", ExpectedResult = false)]
    [TestCase("gate --against /bin/false", ExpectedResult = false)]
    public async Task<bool> Runs_are_spare_only_beside_all_lives(string words) =>
        (await PlanAsync(words.Split(' '))).Contains(", in idle time\n", StringComparison.Ordinal);

    [Test]
    public async Task A_scenario_that_is_asked_for_is_not_spare() => Assert.That(
        await PlanAsync($"{PullRequest} --scenarios stale-leader".Split(' ')),
        Does.Match(@"\n  stale-leader .* s\)\n").And.Not.Match("stale-leader .*idle"));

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

        Assert.That(Reserve(order, "unavailable"), Is.Zero);
        Assert.That(Reserve(sorting, "cleartext", "stale-read"), Is.EqualTo(4));
        Assert.That(Reserve(sorting, "unavailable", "unavailable"), Is.EqualTo(2));
        Assert.That(Reserve(sorting, "unavailable", "node-died", "not-serving", "data-race"), Is.EqualTo(6));
        Assert.That(SortingTime.Reserve(sorting, [Show("node-died")], hasFailed: true), Is.EqualTo(TimeSpan.Zero));

        static double Reserve(CampaignOrder order, params string[] causes) =>
            SortingTime.Reserve(order, causes.Select(Show), hasFailed: false).TotalMinutes;

        static CampaignOutcome Show(string cause) =>
            CampaignSample.Outcome(CampaignSample.Run(cause), Verdict.Invalid, seconds: 60) with
            {
                Judgement = CampaignSample.Judgement(Verdict.Invalid, mechanism: cause),
            };
    }

    [TestCase("gone", ExpectedResult = true)]
    [TestCase("stale-leader", ExpectedResult = false)]
    public async Task<bool> A_complete_campaign_names_an_entry_whose_scenario_is_gone(string scenario)
    {
        using var folder = new TestFolder();
        var (file, list) = (folder.At("one.json"), folder.At("list.json"));
        await File.WriteAllTextAsync(file, """{"complete": true, "parts": [{"scenarios": ["rollout-quiet"]}]}""");
        await File.WriteAllTextAsync(
            list, $$"""{"id": "X", "link": "", "signature": "a", "scenario": "{{scenario}}"}""");

        return (await PlanAsync(file, $"--known-issues={list}")).Contains("Warning: X names", StringComparison.Ordinal);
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
            Does.Match(adds ? "added for known bugs.*restart-after-bootstrap" : ": 1 run,"));
    }

    [TestCase("pull-request", false, ExpectedResult = "cost")]
    [TestCase("gate", false, ExpectedResult = "")]
    [TestCase("gate", true, ExpectedResult = "runs cost")]
    public async Task<string> A_failure_skips_later_stages(string name, bool failsFast)
    {
        using var folder = new TestFolder();
        var order = CreateOrder(name) with { FailsFast = failsFast };

        var result = await RunAsync(
            order, folder, new Failing("answers", false), new Failing("runs", false), new Failing("cost", true));

        return string.Join(' ', result.Find<SkippedStages>()?.Names ?? []);
    }

    [Test]
    public async Task A_campaign_that_is_cut_short_at_any_moment_names_what_is_left(
        [Values] bool bySignal, [Range(0, 3)] int finished)
    {
        using var folder = new TestFolder();
        using var signals = new Signals(CancellationToken.None);
        var time = new FakeTimeProvider();
        using var queue = new WorkQueue(new FakeMachine(), time, TimeSpan.FromSeconds(1), signals.Stop);
        string[] names = ["answers", "repeats", "cost"];
        var stages = names.Select((name, at) => new Scripted(name, context =>
        {
            if (at == finished && bySignal)
                signals.Abort();
            else if (at == finished)
                time.Advance(TimeSpan.FromSeconds(1));
            return at < finished ? Task.CompletedTask : Task.Delay(Timeout.Infinite, context.Stop);
        }));

        var result = await RunAsync(CreateOrder("gate"), folder, queue, signals, [.. stages]);

        var left = string.Join(", ", names[finished..]);
        var reason = bySignal ? $"it was interrupted, and left unfinished: {left}"
            : $"the time ran out, and left unfinished: {left}; give a larger --budget";
        Assert.That(
            result.Objections.Select(one => one.Reason)
                .Where(text => text.Contains("unfinished", StringComparison.Ordinal)),
            Is.EqualTo(left is "" ? [] : (string[])[reason]));
    }

    [Test]
    public async Task A_campaign_that_is_killed_is_not_valid()
    {
        using var folder = new TestFolder();
        OverdueStages? meanwhile = null;

        var result = await RunAsync(CreateOrder("gate"), folder, new Scripted("cost", context =>
        {
            meanwhile = context.Journal.Decide().Find<OverdueStages>();
            return Task.CompletedTask;
        }));

        Assert.That((meanwhile is null, result.Find<OverdueStages>() is null), Is.EqualTo((false, true)));
    }

    [Test]
    public async Task The_runs_start_beside_the_answers_and_the_cost_after_both()
    {
        using var folder = new TestFolder();
        var (events, ran) = (new List<string>(), new TaskCompletionSource());

        await RunAsync(
            CreateOrder("pull-request"),
            folder,
            new Scripted("answers", _ => NoteAfterAsync(ran.Task, "answers")),
            new Scripted("runs", async _ =>
            {
                await NoteAfterAsync(Task.CompletedTask, "runs");
                ran.SetResult();
            }),
            new Scripted("cost", _ => NoteAfterAsync(Task.CompletedTask, "cost")));

        Assert.That(events, Is.EqualTo(["runs", "answers", "cost"]));

        async Task NoteAfterAsync(Task awaited, string name)
        {
            await awaited.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            events.Add(name);
        }
    }

    [Test]
    public async Task With_fail_fast_a_failure_ends_the_stage_beside_it()
    {
        using var folder = new TestFolder();

        var result = await RunAsync(
            CreateOrder("pull-request") with { FailsFast = true },
            folder,
            new Scripted("answers", context => Task.Delay(Timeout.Infinite, context.Stop)),
            new Scripted("runs", new Failing("", false).RunAsync),
            new Scripted("cost", _ => throw new InvalidOperationException()));

        Assert.That(result.Find<SkippedStages>()!.Names, Is.EqualTo(["cost"]));
        Assert.That(result.Find<OverdueStages>(), Is.Null);
    }

    [Test]
    public void A_pull_request_announces_what_the_last_ones_took_less_what_a_stored_base_saves()
    {
        using var folder = new TestFolder();
        var order = CreateOrder("pull-request") with { Jobs = 2 };
        ICampaignStage[] stages = [new Scripted("answers"), new Scripted("runs")];

        new StageTimes(order, stages, folder.Path).Keep(TimeSpan.FromSeconds(400));
        Assert.That(Expect(order), Is.EqualTo(400).Within(0.01));

        File.WriteAllText(folder.At("answers"), "");
        Assert.That(Expect(order), Is.InRange(200, 350));

        new StageTimes(order, stages, folder.Path).Keep(TimeSpan.FromSeconds(100));
        Assert.That(Expect(order), Is.EqualTo(100).Within(0.01));
        Assert.That(Expect(order with { Jobs = 1 }), Is.Not.EqualTo(100).Within(1));
        Assert.That(Expect(order with { Budget = TimeSpan.FromSeconds(50) }), Is.EqualTo(50).Within(1));

        double Expect(CampaignOrder next) =>
            StageTimes.Sum(new StageTimes(next, stages, folder.Path).Expect([])).TotalSeconds;
    }

    [Test]
    public async Task A_nightly_announces_its_budget_for_all_its_stages() => Assert.That(
        await PlanAsync("nightly", "--generator", "classic", "--no-scenarios", "--budget", "30m"),
        Does.Contain("about 30 min in all, and at most 30 min"));

    [Test]
    public void Rounds_and_earlier_sessions_share_one_budget()
    {
        var time = new FakeTimeProvider();
        var order = CreateOrder("nightly") with
        {
            Campaign = new("nightly", IsComplete: false, []) { FillsBudget = true },
            Jobs = 3,
        };
        CampaignEntry[] earlier = [new("earlier", Seconds: 360, Folder: null, Error: null)];
        var budget = new RunBudget(order, earlier, TimeSpan.FromMinutes(40), time);

        time.Advance(TimeSpan.FromMinutes(9));

        TimeSpan[] left = [budget.FindLeft(0.25), budget.FindLeft(), budget.UntilEnd];
        Assert.That(left.Select(one => one.TotalMinutes), Is.EqualTo([0, 27, 29]));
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

    private static async Task<CampaignResult> RunAsync(
        CampaignOrder order, TestFolder folder, params ICampaignStage[] stages)
    {
        using var signals = new Signals(CancellationToken.None);
        using var queue = FakeMachine.OpenQueue();
        return await RunAsync(order, folder, queue, signals, stages);
    }

    private static async Task<CampaignResult> RunAsync(
        CampaignOrder order, TestFolder folder, WorkQueue queue, Signals signals, ICampaignStage[] stages)
    {
        using var own = new CommandJournal([]);
        using var journal = new CampaignJournal(new(folder.Path, IsResumed: false), own, []);
        journal.Add(JournalSample.Plan(order.Campaign));
        using var runner = new StageRunner(order, new(folder.Path, IsResumed: false), queue, TextWriter.Null, signals)
        {
            Journal = journal,
            Runs = new(order.Campaign, []),
        };
        var expected = new StageTimes(order, stages).Expect([]);
        return journal.Decide(await runner.RunAsync(stages, expected).WaitAsync(TimeSpan.FromMinutes(1)));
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
