using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Harness.Tests.Records.Archives;
using Elastickv.Jepsen.Harness.Tests.Records.Reports;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>
/// The page of a store whose bugs share one signature, whose last run is not archived, and whose campaign came without
/// its runs.
/// </summary>
[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal sealed class PartialStoreTests : StorePageTests
{
    private readonly List<string> _runs = [];

    protected override async Task FillStoreAsync()
    {
        await AddRunAsync(
            "rollout-quiet", isArchived: true, Wrong("U-8"), Wrong("U-70"), Wrong(null, "LTRIM is wrong"));
        await AddRunAsync("restart-after-bootstrap", isArchived: true, Wrong("U-8") with { Signature = "stale-read" });
        await AddRunAsync("rollout-later", isArchived: false, Wrong("U-80"), Wrong(null, "DEL is wrong"));
        var campaign = Directory.CreateDirectory(Folder.At("campaigns/renamed")).FullName;
        await File.WriteAllTextAsync($"{campaign}/order.json", """{"campaign": "nightly", "shard": "1/1"}""");
        await File.WriteAllTextAsync(
            $"{campaign}/runs.jsonl", """{"id":"gone seed 1","seconds":1,"folder":"/ci/gone/1","error":null}""" + "\n");
        await File.WriteAllTextAsync(
            $"{campaign}/verdict.json",
            """
            {"verdict": "invalid", "headline": "INVALID", "started": "2026-07-15T12:00:00+00:00",
             "runs": [{"verdict": "invalid", "folder": "/ci/gone/1"}]}
            """);
        await File.WriteAllTextAsync(
            $"{campaign}/promises.html",
            $"""<a href="../../gone/1/report.html">gone</a> <a href="../../{_runs[0]}/plan.json">kept</a>""");
        foreach (var (name, verdict) in new[] { ("green", """{"verdict": "valid", "runs": []}"""), ("cut", "{") })
        {
            var newer = Directory.CreateDirectory(Folder.At("campaigns", name)).FullName;
            await File.WriteAllTextAsync($"{newer}/verdict.json", verdict);
            await File.WriteAllTextAsync($"{newer}/summary.txt", name);
        }
    }

    [Test]
    public async Task Trends_have_a_row_for_each_bug_which_leads_to_its_runs_despite_the_filters()
    {
        await OpenAsync("view=trends&only=new&hide=valid");
        await Assertions.Expect(Page.Locator("#trends th .soft"))
            .ToContainTextAsync(["new · 1 run", "U-8 · 2 runs", "U-70 · 1 run"]);
        Assert.That(await Page.InnerTextAsync("#missing"), Does.Contain("1 of the store's runs"));

        await Page.ClickAsync("#trends th:has-text('U-8') .link");

        Assert.That(await ListRunsAsync(), Is.EquivalentTo(_runs[..2]));
    }

    [Test]
    public async Task A_comparison_pairs_causes_by_identity_and_shows_builds_and_faults()
    {
        await OpenAsync($"run={_runs[0]}&with={_runs[1]}");
        await Page.WaitForSelectorAsync("#details .beside");

        var rows = await Page.Locator("#details .beside tr").AllInnerTextsAsync();

        Assert.That(rows, Is.SupersetOf((string[])
        [
            "faults\tnone\tkill",
            "LTRIM is wrong\tnew, 1 violation\t–",
            "U-8: the history is not linearizable\tknown, 1 violation\tknown, 1 violation",
        ]));
        Assert.That(rows, Has.One.Match("^U-70: Writes of a key .*\tknown, 1 violation\t–$"), "a listed bug's summary");
        Assert.That(rows, Has.One.Match("^build\t.*build-0.*\t.*build-1"));
    }

    [Test]
    public async Task The_skip_link_keeps_the_filters()
    {
        await OpenAsync("text=quiet");

        await Page.Keyboard.PressAsync("Tab");
        await Page.Keyboard.PressAsync("Enter");

        Assert.That(
            await Page.EvaluateAsync<string>("[document.activeElement.id, location.hash].join()"),
            Is.EqualTo("list,#text=quiet"));
    }

    [Test]
    public async Task A_failed_campaign_comes_first_with_the_verdicts_of_its_absent_runs_and_no_dead_link()
    {
        await OpenAsync("view=campaigns");

        await Assertions.Expect(Page.Locator("#campaigns summary .verdict"))
            .ToHaveTextAsync(["Invalid", "Damaged", "Valid"]);
        await Assertions.Expect(Page.Locator("#campaigns .mark.invalid")).ToBeDisabledAsync();
        Assert.That(await Page.InnerTextAsync("#campaigns"), Does.Contain("Jul 2026"));
        Assert.That(await ReadColorAsync("#campaigns .mark"), Is.EqualTo(await ReadColorAsync("summary .invalid")));
        await Page.GotoAsync($"{Address}runs/campaigns/renamed/promises.html");
        Assert.That(await Page.InnerTextAsync("body"), Does.StartWith("An earlier release").And.EndWith("gone kept"));
        Assert.That(await Page.Locator("a").AllInnerTextsAsync(), Is.EqualTo(["kept"]));

        Task<string> ReadColorAsync(string selector) =>
            Page.Locator(selector).EvaluateAsync<string>("one => getComputedStyle(one).color");
    }

    [Test]
    public async Task A_comparison_names_the_run_that_is_gone()
    {
        await OpenAsync($"run={_runs[0]}&with=gone/1");

        await Assertions.Expect(Page.Locator("#details")).ToContainTextAsync("There is no run gone/1");
    }

    [Test]
    public async Task Once_the_server_has_stopped_a_click_says_so()
    {
        await OpenAsync($"run={_runs[0]}");
        await Page.WaitForSelectorAsync("#details .replay");
        await Page.RouteAsync("**/*", route => route.AbortAsync());

        await Page.ClickAsync($"[data-run='{_runs[1]}']");
        await Assertions.Expect(Page.Locator("#details > [role=alert]")).ToContainTextAsync("does not answer");
        await Page.ClickAsync("#views >> text=Trends");
        await Assertions.Expect(Page.Locator("#trends")).ToContainTextAsync("does not answer");
    }

    [Test]
    public async Task A_phone_shows_the_whole_name_of_a_run_and_an_unknown_view_is_ignored()
    {
        await OpenAsync("view=foo");
        await Page.SetViewportSizeAsync(390, 800);

        var name = Page.GetByText("restart-after-bootstrap", new() { Exact = true });

        await Assertions.Expect(name).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.That(await name.EvaluateAsync<bool>("cell => cell.scrollWidth <= cell.clientWidth"), Is.True);
    }

    [Test]
    public async Task A_click_on_a_verdict_shows_its_runs_and_a_second_shows_all()
    {
        await OpenAsync("");

        await Page.ClickAsync("[data-verdict=invalid]");
        Assert.That(await ListRunsAsync(), Is.EquivalentTo([_runs[0], _runs[2]]));
        await Page.ClickAsync("[data-verdict=invalid]");
        Assert.That(await ListRunsAsync(), Is.EquivalentTo(_runs));
    }

    private static Cause Wrong(string? issue, string? step = null) => new(
        "not-linearizable",
        step ?? "the history is not linearizable",
        new Finding("not-linearizable", "no order") { Diagnosis = step },
        1)
    {
        Signature = "not-linearizable: redis-model",
        Known = issue is null ? null : $"{issue} a-link",
    };

    /// <summary>Each run has a build of its own, and all but the first have a fault.</summary>
    private async Task AddRunAsync(string name, bool isArchived, params Cause[] causes)
    {
        var (store, number) = (new RunStore(Folder.Path), _runs.Count);
        var run = store.Create(name, ArchiveSample.Start.AddMinutes(number));
        var verdict = new RunVerdict([OutcomeSample.Result(Verdict.Invalid, causes[0].First)])
        {
            AcceptsKnown = true,
            Causes = [.. causes],
        };
        _runs.Add(run.Label);
        PlanFile.Write(number == 0 ? PlanSample.Of() : PlanSample.Of(PlanSample.Kill("f1", "n2")), run.Plan);
        await using (var file = File.Create(run.Verdict))
            VerdictFile.Write(verdict, file);
        var subject = new RunSubject("docker", $"build-{number}");
        using (var timeline = TimelineWriter.Create(run.Timeline))
            timeline.Append(RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], subject));
        var archived = ArchiveSample.Run(number, Verdict.Invalid);
        var outline = archived.Outline with { Folder = run.Label, RecordedOutcome = Verdict.Invalid };
        archived = archived with { Outline = outline, Verdict = verdict };
        if (isArchived)
            await new SqliteArchive(store.Archive).AddAsync(archived, default);
    }

    private Task<string[]> ListRunsAsync() =>
        Page.EvaluateAsync<string[]>("[...document.querySelectorAll('[data-run]')].map(row => row.dataset.run)");
}
