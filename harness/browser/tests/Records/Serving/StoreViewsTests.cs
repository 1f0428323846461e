using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Harness.Tests.Records.Archives;
using Elastickv.Jepsen.Harness.Tests.Records.Reports;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>The page of a store with a merged campaign, and runs of two builds and of the reference node.</summary>
[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal sealed class StoreViewsTests : StorePageTests
{
    private const string Commit = "d9a031d5c0ffee00112233445566778899aabbcc";

    private static readonly KnownIssue Listed = KnownIssueFile.ShippedIssues.Single(issue => issue.Id == "U-14");

    private readonly List<RunFolder> _runs = [];

    protected override async Task FillStoreAsync()
    {
        var build = new RunSubject("process", "/ci/elastickv") { IsNamed = true, Digest = "sha256:aaaaaaaa" };
        await AddRunAsync(seed: 1, build, Found("a symptom", $"{Listed}"), Found("LLEN is wrong"));
        await AddRunAsync(seed: 12, build with { Digest = "sha256:bbbbbbbb", Arguments = ["--fast"] });
        await AddRunAsync(seed: 3, new("process", "/ci/node") { Commit = Commit }, Found("another", "U-140 a-link"));
        await File.WriteAllTextAsync(
            Path.Combine(Directory.CreateDirectory(Folder.At("campaigns/merged")).FullName, "verdict.json"),
            $$"""
            {"campaign": "nightly", "verdict": "invalid", "headline": "INVALID: 2 runs", "runs": [
              {"id": "a seed 1", "verdict": "unknown", "reason": "inconclusive", "seconds": 1.5, "folder": "/x/a/1"},
              {"id": "a seed 1", "verdict": "invalid", "seconds": 2, "folder": "/ci/{{_runs[0].Label}}"},
              {"id": "b seed 1", "verdict": "unknown", "reason": "not-tested", "seconds": 3}]}
            """);
    }

    [Test]
    public async Task A_merged_campaign_is_listed_with_one_count_and_leads_to_its_runs()
    {
        await OpenAsync("view=campaigns");

        await Assertions.Expect(Page.Locator("#campaigns h2")).ToHaveTextAsync("nightly");
        Assert.That(
            await Page.InnerTextAsync("#campaigns"),
            Does.Contain("INVALID: 2 runs").And.Not.Contain("3 runs").And.Not.Contain("unfinished"));
        Assert.That(await Page.GetAttributeAsync(".mark.untested", "title"), Does.StartWith("Not tested: b"));
        await Page.ClickAsync("#campaigns summary");
        await Page.ClickAsync("#campaigns .mark.invalid");
        await Assertions.Expect(Page.Locator("#details .top p")).ToHaveTextAsync(_runs[0].Label);
    }

    [Test]
    public async Task Trends_tell_builds_and_programs_apart_and_ignore_the_keys_of_the_list()
    {
        await OpenAsync("view=trends");

        await Assertions.Expect(Page.Locator(".speeds tr:first-child th:first-child"))
            .ToHaveTextAsync(["elastickv, 2 builds", "the reference node, 1 build"]);
        Assert.That(await Page.InnerTextAsync("#trends"), Does.Not.Contain("% flaky").And.Contain(Listed.Summary));
        await Page.Keyboard.PressAsync("ArrowDown");
        Assert.That(await Page.EvaluateAsync<string>("location.hash"), Is.EqualTo("#view=trends"));
    }

    [Test]
    public async Task A_comparison_has_new_causes_first_with_links_and_each_setting_that_differs()
    {
        await OpenAsync($"run={_runs[0].Label}&with={_runs[1].Label}");

        await Assertions.Expect(Page.Locator(".beside tr:has(td a) th"))
            .ToHaveTextAsync(["LLEN is wrong", $"U-14: {Listed.Summary}"]);
        Assert.That(await Page.GetAttributeAsync(".beside .new a", "href"), Does.EndWith("report.html#finding=2"));
        Assert.That(
            await Page.Locator(".beside .differs").AllInnerTextsAsync(),
            Does.Contain("node-args\t–\t--fast").And.Contain("snapshot-count\t1\t12"));
        await Page.Locator(".beside th a").Last.ClickAsync();
        await Assertions.Expect(Page.Locator("#details .top p")).ToHaveTextAsync(_runs[1].Label);
    }

    [Test]
    public async Task The_search_takes_whole_words_and_knows_builds_and_faults()
    {
        (string Text, int[] Runs)[] searches =
        [
            ("seed 1", [0]), ("u-14", [0]), ("U-1", []), ("kill", [1]), ("sympt", [0]), ("ymptom", []),
            (Commit, [2]), (Commit[..7], [2]), ("bbbbbbb", [1]), ("elastickv seed 12", [1]), ("(.*", []),
        ];
        await OpenAsync("");

        foreach (var (text, runs) in searches)
        {
            await Page.FillAsync("#text", text);
            Assert.That(
                await Page.Locator("[data-run]").EvaluateAllAsync<string[]>("all => all.map(row => row.dataset.run)"),
                Is.EquivalentTo(runs.Select(number => _runs[number].Label)),
                text);
        }
    }

    [Test]
    public async Task A_second_run_opens_at_its_top_and_titles_a_known_bug_by_its_entry()
    {
        await OpenAsync($"run={_runs[2].Label}");
        await Page.SetViewportSizeAsync(1400, 400);
        await Page.Locator("#details .copy").FocusAsync();

        await Page.ClickAsync($"[data-run='{_runs[0].Label}']");

        await Assertions.Expect(Page.Locator("#known-causes .link")).ToHaveTextAsync(Listed.Summary!);
        await Assertions.Expect(Page.Locator("#details .top h2")).ToBeInViewportAsync();
    }

    [Test]
    public async Task A_damaged_verdict_leaves_the_files_and_a_new_one_is_shown()
    {
        var (run, whole) = (_runs[1], await File.ReadAllTextAsync(_runs[1].Verdict));
        await File.WriteAllTextAsync(run.Verdict, whole[..^20]);
        await OpenAsync($"run={run.Label}");
        await Assertions.Expect(Page.Locator("#details .files")).ToContainTextAsync("plan.json");
        Assert.That(await Page.InnerTextAsync("#details"), Does.Contain("is damaged").And.Contain(" judge "));

        File.Delete(run.Verdict);
        await Page.EvaluateAsync("dispatchEvent(new Event('focus'))");
        await Assertions.Expect(Page.Locator("#details .top h2")).ToHaveTextAsync("No verdict");
        await File.WriteAllTextAsync(run.Verdict, whole);
        await Page.EvaluateAsync("dispatchEvent(new Event('focus'))");

        await Assertions.Expect(Page.Locator("#details .top h2")).ToHaveClassAsync("valid");
    }

    private static Cause Found(string what, string? issue = null) =>
        new("not-linearizable", what, new Finding("not-linearizable", what), 1) { Signature = what, Known = issue };

    /// <summary>All runs are of one kind. Only the valid one has a fault.</summary>
    private async Task AddRunAsync(int seed, RunSubject subject, params Cause[] causes)
    {
        var (store, number) = (new RunStore(Folder.Path), _runs.Count);
        var run = store.Create("rollout", ArchiveSample.Start.AddMinutes(number));
        var outcome = causes is [] ? Verdict.Valid : Verdict.Invalid;
        var verdict = new RunVerdict([OutcomeSample.Result(outcome, [.. causes.Select(cause => cause.First)])])
        {
            Causes = [.. causes],
        };
        _runs.Add(run);
        var plan = causes is [] ? PlanSample.Of(PlanSample.Kill("f1", "n2")) : PlanSample.Of();
        PlanFile.Write(
            plan with { Seed = (ulong)seed, Settings = plan.Settings with { SnapshotCount = seed } }, run.Plan);
        await using (var file = File.Create(run.Verdict))
            VerdictFile.Write(verdict, file);
        using (var timeline = TimelineWriter.Create(run.Timeline))
            timeline.Append(RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], subject));
        var archived = ArchiveSample.Run(number, outcome);
        var outline = archived.Outline with
        {
            Folder = run.Label,
            RecordedOutcome = outcome,
            Program = ArchivedBuild.NameProgram(subject),
            Commit = subject.Commit,
            Digest = subject.Digest,
        };
        archived = archived with { Outline = outline, Verdict = verdict };
        await new SqliteArchive(store.Archive).AddAsync(archived, default);
    }
}
