using Elastickv.Jepsen.Harness.Records.Serving;
using Elastickv.Jepsen.Harness.Records.Store;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>The page of a store with two thousand runs, in the Chromium of this machine.</summary>
[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal sealed class StorePageTests : IDisposable
{
    private const int Runs = 2_000;

    private readonly TestFolder _folder = new();
    private readonly List<string> _troubles = [];
    private Chromium? _chromium;
    private StoreServer? _server;
    private IPage _page = null!;

    [OneTimeSetUp]
    public async Task StartAsync()
    {
        _chromium = await Chromium.StartAsync();
        StoreSample.Write(_folder.At("store"), Runs);
        foreach (var run in new RunStore(_folder.At("store")).Runs.Where(run => run.Label.StartsWith("nightly", StringComparison.Ordinal)).TakeLast(2))
            StoreSample.Fill(run);
        await StoreSample.ArchiveAsync(_folder.At("store"), 60);
        _server = await StoreServer.StartAsync(_folder.At("store"), archive: null, port: 0);
    }

    [OneTimeTearDown]
    public async Task StopAsync()
    {
        if (_chromium is not null)
            await _chromium.DisposeAsync();
        if (_server is not null)
            await _server.DisposeAsync();
    }

    public void Dispose() => _folder.Dispose();

    [SetUp]
    public async Task OpenAsync()
    {
        _troubles.Clear();
        _page = await _chromium!.OpenAsync(_troubles);
        await _page.Context.RouteAsync($"{_server!.Address}**", PageRequests.FetchOutsideBrowserAsync);
        await _page.GotoAsync(_server.Address.ToString());
        await _page.WaitForFunctionAsync("() => globalThis.store");
        await _page.RouteAsync("**/{api,runs}/**", AnswerLateAsync);
        await _page.EvaluateAsync(PageRequests.Watch);
    }

    /// <summary>What is read from the server comes late, as on a busy machine: a test that does not wait for it fails always, not seldom.</summary>
    private static async Task AnswerLateAsync(IRoute route)
    {
        await Task.Delay(TimeSpan.FromMilliseconds(200));
        await route.FallbackAsync();
    }

    [TearDown]
    public async Task CloseAsync()
    {
        await _page.CloseAsync();
        Assert.That(_troubles, Is.Empty);
    }

    [Test]
    public async Task Words_and_verdicts_narrow_the_list()
    {
        Assert.That(await RowsAsync(), Is.EqualTo(Runs));

        await _page.FillAsync("#text", "clear n1x");
        Assert.That(await RowsAsync(), Is.Zero);
        await _page.FillAsync("#text", "cleartext stale-read");
        var found = await RowsAsync();
        await _page.ClickAsync("[data-verdict=unknown]");

        Assert.That(found, Is.EqualTo(Enumerable.Range(0, Runs).Count(number => number % 3 == 2)));
        Assert.That(await RowsAsync(), Is.Zero);
    }

    [Test]
    public async Task Known_issues_are_found_by_id_and_new_causes_by_their_filter()
    {
        await _page.FillAsync("#text", "U-1");
        await _page.ClickAsync("#list [aria-rowindex='1']");
        await Assertions.Expect(_page.Locator("#known-causes")).ToContainTextAsync("U-1");
        await _page.CheckAsync("#only-new");
        Assert.That(await RowsAsync(), Is.Zero);

        await _page.FillAsync("#text", "");
        Assert.That(await _page.InnerTextAsync("#list [aria-rowindex='1']"), Does.Contain("1 new cause"));
    }

    [Test]
    public async Task The_oldest_run_is_at_the_end_of_the_list()
    {
        await _page.EvaluateAsync("document.getElementById('list').scrollTop = 1e9");
        await _page.Locator($"#list [aria-rowindex='{Runs}']").WaitForAsync();

        Assert.That(await _page.InnerTextAsync($"#list [aria-rowindex='{Runs}']"), Does.Contain("No verdict"));
        Assert.That(await _page.Locator("#list tbody tr").CountAsync(), Is.LessThan(200));
    }

    [Test]
    public async Task A_run_opens_with_its_causes_files_and_report()
    {
        await _page.FillAsync("#text", "nightly");
        await _page.ClickAsync("#list [aria-rowindex='1']");
        await _page.ClickAsync("#details .files .link:text('nodes/')");
        await _page.ClickAsync("#details .files .link:text('n1/')");
        await Assertions.Expect(_page.Locator("#details .files .files .files")).ToContainTextAsync("report.html");

        var report = await _page.Context.RunAndWaitForPageAsync(() => _page.ClickAsync("#details a:text('Open report')"));
        await report.WaitForFunctionAsync("() => globalThis.report?.values");

        Assert.That(await report.InnerTextAsync("#about"), Does.Contain("seed 7"));
    }

    [Test]
    public async Task Suggested_commands_use_the_path_of_the_displayed_store()
    {
        await _page.EvaluateAsync("document.getElementById('list').scrollTop = 1e9");
        await _page.ClickAsync($"#list [aria-rowindex='{Runs}']");
        await _page.Locator("#details .replay").First.WaitForAsync();

        Assert.That(await _page.InnerTextAsync("#details"), Does.Contain($"elastickv-jepsen judge {_folder.At("store")}/").And.Contain($"elastickv-jepsen rollout --plan {_folder.At("store")}/"));
    }

    [Test]
    public async Task Two_runs_can_be_compared_side_by_side()
    {
        await _page.FillAsync("#text", "nightly");
        foreach (var row in (int[])[1, 2])
            await _page.CheckAsync($"#list [aria-rowindex='{row}'] input");
        await _page.ClickAsync("text=Compare two");
        await _page.WaitForSelectorAsync("#details .beside");

        Assert.That(await _page.InnerTextAsync("#details"), Does.Contain("phase0 read").And.Contain("canary-scan"));
        Assert.That(await _page.Locator("#details .differs th").AllInnerTextsAsync(), Does.Contain("seed").And.Contain("started").And.Not.Contain("workload"));
    }

    [Test]
    public async Task A_comparison_that_arrives_late_does_not_replace_the_run_chosen_meanwhile()
    {
        var (asked, released) = (new TaskCompletionSource(), new TaskCompletionSource());
        await _page.RouteAsync("**/api/speeds/**", async route =>
        {
            asked.TrySetResult();
            await released.Task;
            await route.FallbackAsync();
        });
        foreach (var key in (string[])["j", "c", "j", "c", "="])
            await _page.Keyboard.PressAsync(key);
        await asked.Task;
        await _page.Keyboard.PressAsync("j");
        await _page.WaitForSelectorAsync("#details .replay");

        released.SetResult();
        await _page.EvaluateAsync("settled()");

        Assert.That(await _page.Locator("#details .beside").CountAsync(), Is.Zero);
    }

    [Test]
    public async Task Keyboard_shortcuts_select_compare_and_filter_runs()
    {
        foreach (var key in (string[])["j", "ArrowDown", "c", "k", "c", "="])
            await _page.Keyboard.PressAsync(key);
        await _page.WaitForSelectorAsync("#details .beside");
        await _page.Keyboard.PressAsync("Escape");
        await Assertions.Expect(_page.Locator("#details")).ToBeHiddenAsync();

        await _page.Keyboard.PressAsync("/");
        await _page.Keyboard.TypeAsync("seed 7");
        await _page.Keyboard.PressAsync("Escape");
        await _page.Keyboard.PressAsync("t");

        Assert.That(await _page.EvaluateAsync<string>("document.documentElement.dataset.theme"), Is.EqualTo("dark"));
        Assert.That(await RowsAsync(), Is.LessThan(Runs).And.GreaterThan(0));
    }

    [Test]
    public async Task Trends_are_drawn_and_lead_back_to_the_runs()
    {
        await _page.Keyboard.PressAsync("3");
        await _page.WaitForSelectorAsync("#trends .mark");

        Assert.That(await _page.Locator("#trends .mark").CountAsync(), Is.EqualTo(60));
        Assert.That(await _page.Locator("#trends .line path[d^=M]").CountAsync(), Is.GreaterThan(3));
        await _page.ClickAsync("#trends .link");

        Assert.That(await _page.InputValueAsync("#text"), Is.EqualTo("write-lost"));
        Assert.That(await RowsAsync(), Is.InRange(1, Runs - 1));
    }

    [Test]
    public async Task A_campaign_shows_its_runs_also_while_it_is_under_way()
    {
        using var underWay = StoreSample.OpenCampaign(_folder.At("store"), runs: 6);
        var campaign = Directory.GetDirectories(_folder.At("store/campaigns")).Single();
        await File.WriteAllTextAsync($"{campaign}/verdict.json", """{"verdict": "unknown", "headline": "<b>why"}""");
        await File.WriteAllTextAsync($"{campaign}/promises.html", "");
        await _page.Keyboard.PressAsync("2");
        await _page.WaitForSelectorAsync("#campaigns .mark");

        Assert.That(await _page.InnerTextAsync("#campaigns"), Does.Contain("gate, shard 2/4").And.Contain("6 runs").And.Contain("unfinished"));
        Assert.That(await _page.Locator("#campaigns .mark").CountAsync(), Is.EqualTo(6));
        Assert.That(await _page.InnerTextAsync(".conclusion .unknown"), Is.EqualTo("<b>why"));
        Assert.That(await _page.GetAttributeAsync(".conclusion a", "href"), Does.EndWith("/promises.html"));
        await _page.ClickAsync("#campaigns .mark");

        Assert.That(await _page.InnerTextAsync("#details .top p"), Does.Contain("2026"));
    }

    [Test]
    public async Task The_filter_and_selected_run_are_restored_from_the_URL()
    {
        await _page.FillAsync("#text", "nightly");
        await _page.ClickAsync("#list [aria-rowindex='3']");
        var run = await _page.EvaluateAsync<string>("store.run");
        await _page.ReloadAsync();
        await _page.WaitForSelectorAsync("#details h2");

        Assert.That(await _page.InnerTextAsync("#details .top p"), Is.EqualTo(run));
        Assert.That(await _page.InputValueAsync("#text"), Is.EqualTo("nightly"));
    }

    [Test]
    public async Task A_narrow_window_renders_only_visible_rows_and_overlays_the_selected_run()
    {
        await _page.SetViewportSizeAsync(400, 800);
        await _page.ReloadAsync();
        await _page.ClickAsync("#list [aria-rowindex='2']");
        await _page.WaitForSelectorAsync("#details h2");

        Assert.That(await _page.Locator("#list tbody tr").CountAsync(), Is.LessThan(200));
        await Assertions.Expect(_page.Locator("#list [aria-rowindex='2']")).ToBeHiddenAsync();
        await _page.ClickAsync("#details >> text=Close");
        await Assertions.Expect(_page.Locator("#list [aria-rowindex='2']")).ToBeVisibleAsync();
    }

    [Test]
    public async Task Every_control_does_something()
    {
        var runs = new RunStore(_folder.At("store")).Runs.Where(run => File.Exists(run.Report)).Select(run => run.Label).ToArray();

        var pressed = await _page.EvaluateAsync<string[][]>(ControlPress.Script, runs);

        Assert.That(pressed[0], Has.Length.GreaterThan(20), string.Join('\n', pressed[0]));
        Assert.That(pressed[1], Is.Empty);
    }

    /// <summary>How many runs the filters leave; only those that can be seen have a row.</summary>
    private async Task<int> RowsAsync() => int.Parse((await _page.GetAttributeAsync("#list table", "aria-rowcount"))!, System.Globalization.CultureInfo.InvariantCulture);
}
