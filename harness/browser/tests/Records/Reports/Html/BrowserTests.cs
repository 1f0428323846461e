using Elastickv.Jepsen.Harness.Records.Reports.Html;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

/// <summary>The page as a browser has it: opened from disk, in the Chromium of this machine.</summary>
[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal sealed class BrowserTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly List<string> _troubles = [];
    private Chromium? _chromium;
    private IPage _page = null!;

    [OneTimeSetUp]
    public async Task StartAsync()
    {
        _chromium = await Chromium.StartAsync();
        await File.WriteAllTextAsync(_folder.At("report.html"), PageSample.Write(PageSample.History(500)));
        await using var halted = File.Create(_folder.At("halted.html"));
        HtmlReport.Write(HaltedRunSample.Run(_folder.Path), HaltedRunSample.Result, halted);
    }

    [OneTimeTearDown]
    public async Task StopAsync()
    {
        if (_chromium is not null)
            await _chromium.DisposeAsync();
    }

    public void Dispose() => _folder.Dispose();

    [TestCase("header", 2)]
    [TestCase("#filters", 9)]
    [TestCase("#charts", 6)]
    [TestCase("[role=tablist]", 4)]
    [TestCase("#tab-events", 12)]
    [TestCase("#tab-operations", 12)]
    [TestCase("#tab-findings", 5)]
    [Category("Nightly")]
    public async Task Every_control_can_be_pressed_and_nothing_breaks(string place, int atLeast)
    {
        await OpenAsync("");
        if (place.StartsWith("#tab-", StringComparison.Ordinal))
        {
            await _page.ClickAsync($"#to-{place[5..]}");
            await _page.WaitForSelectorAsync($"{place} > *");
        }

        var pressed = 0;
        while (pressed < 12 && await PressAsync(place, pressed))
            pressed++;

        Assert.That(pressed, Is.GreaterThanOrEqualTo(atLeast));
        Assert.That(_troubles, Is.Empty);
    }

    [Test]
    public async Task Every_key_and_the_wheel_can_be_used_and_nothing_breaks()
    {
        await OpenAsync("");
        foreach (var key in (string[])["+", "+", "ArrowLeft", "ArrowRight", "-", "0", "n", "n", "p", "1", "2", "3", "t", "/", "Escape", "Escape"])
            await _page.Keyboard.PressAsync(key);
        await _page.Locator("#charts canvas").Last.HoverAsync();
        await _page.Mouse.WheelAsync(0, -400);
        await _page.EvaluateAsync("new Promise(requestAnimationFrame)");

        Assert.That(_troubles, Is.Empty);
    }

    [Test]
    public async Task Printing_includes_all_findings_and_events()
    {
        await OpenAsync("");
        await _page.EvaluateAsync("dispatchEvent(new Event('beforeprint'))");
        await _page.EmulateMediaAsync(new PageEmulateMediaOptions { Media = Media.Print });

        Assert.That(await _page.InnerTextAsync("#panel"), Does.Contain("a stale value was read").And.Contain("19 files, 17.9 MB").And.Contain("seed 7"));
        Assert.That(await _page.InnerTextAsync("#panel"), Does.Contain("recovered in 0.25 s").And.Contain("1 of 9 rows"));
        Assert.That(await _page.PdfAsync(), Has.Length.GreaterThan(20_000));
        Assert.That(_troubles, Is.Empty);
    }

    [Test]
    public async Task The_page_decodes_the_embedded_history_correctly()
    {
        await OpenAsync("");
        var written = new PageReader(PageSample.Write(PageSample.History(500)));

        Assert.That(await _page.EvaluateAsync<long[]>("[...report.calls.key]"), Is.EqualTo(written.Calls()["key"]));
        Assert.That(await _page.EvaluateAsync<double>("report.calls.start.at(-1)"), Is.EqualTo(written.Calls()["invokedAfter"].Sum(number => number) / 1e6).Within(1e-9));
        Assert.That(await _page.EvaluateAsync<string[]>("report.values.slice(1)"), Is.EqualTo(written.Values[1..]));
    }

    [TestCase("#r7@5.3s", "r7 4.3 6.3 latency")]
    [TestCase("#@2s-3.5s&mode=calls", " 2.0 3.5 calls")]
    [TestCase("#r1&mode=keys&outcome=ok", "r1 0.0 whole keys")]
    [TestCase("#mode=calls&@2s-3.5s", " 2.0 3.5 calls")]
    public async Task A_link_leads_to_a_key_and_a_moment(string link, string shown)
    {
        await OpenAsync(link);

        Assert.That(
            await _page.EvaluateAsync<string>(
                "[report.filter.key, report.view.from.toFixed(1), report.view.to === report.end ? 'whole' : "
                    + "report.view.to.toFixed(1), report.view.mode].join(' ')"),
            Is.EqualTo(shown));
    }

    [Test]
    public async Task An_opened_finding_shows_its_place_and_can_be_shared()
    {
        await OpenAsync("");
        await _page.ClickAsync("#all-findings > summary");
        await _page.ClickAsync("[data-finding='1']");

        // The page writes its address itself: that is no navigation, whose end could be waited for.
        await _page.WaitForFunctionAsync("() => location.hash.includes('finding=2')");

        Assert.That(await _page.InnerTextAsync("#tab-findings"), Does.Contain("data/n1/x.wal").And.Contain("100 (0x64)"));
        Assert.That(await _page.InnerTextAsync("#tab-findings .hex mark"), Is.EqualTo("64"));
        Assert.That(await _page.EvaluateAsync<int>("report.view.finding"), Is.EqualTo(1));
    }

    [Test]
    public async Task An_empty_filter_result_shows_a_notice()
    {
        await OpenAsync("#no-such-key");
        await Assertions.Expect(_page.Locator("#none")).ToBeVisibleAsync();
        await _page.ClickAsync("#clear");

        await Assertions.Expect(_page.Locator("#none")).ToBeHiddenAsync();
    }

    [Test]
    public async Task Every_control_has_a_name()
    {
        await OpenAsync("");

        Assert.That(
            await _page.EvaluateAsync<string[]>(
                "[...document.querySelectorAll('button, input, canvas')].filter(one => !one.textContent.trim() && "
                    + "!one.getAttribute('aria-label')).map(one => one.outerHTML)"),
            Is.Empty);
    }

    [Test]
    public async Task A_finding_opens_its_line_in_a_log_that_was_cut()
    {
        await OpenAsync("#finding=1", "halted.html");
        await _page.ClickAsync("#open-log");

        var marked = _page.Locator(".log [aria-current] span");
        Assert.That(await marked.InnerTextAsync(), Is.EqualTo(HaltedRunSample.Halt));
        await Assertions.Expect(marked).ToBeInViewportAsync();
        Assert.That(await _page.InnerTextAsync("#tab-logs > p"), Does.Contain("4,200").And.Contain("final/n1/node.log"));
        Assert.That(_troubles, Is.Empty);
    }

    [Test]
    public async Task The_logs_follow_the_time_axis_and_are_searched_as_plain_text()
    {
        await OpenAsync("#@7s-9s&tab=logs", "halted.html");
        await Assertions.Expect(_page.GetByText("noise 8-0")).ToBeInViewportAsync();

        await _page.FillAsync("#log-search", "ALERT(1)> (.*");

        Assert.That(await _page.InnerTextAsync(".log mark"), Is.EqualTo("alert(1)> (.*"));
        Assert.That(await _page.Locator(".log span").InnerTextAsync(), Is.EqualTo($"{HaltedRunSample.Markup}\\u001b[31m"));
        await _page.ClickAsync(".log .line button");
        Assert.That(await _page.InnerTextAsync(".log [aria-current]"), Does.Contain("n2 0 s"));
        Assert.That(await _page.EvaluateAsync<double>("report.view.from"), Is.Zero);
        Assert.That(_troubles, Is.Empty);
    }

    [Test]
    public async Task A_new_cause_comes_first_and_opens_its_proof_and_a_known_one_its_description()
    {
        await using (var file = File.Create(_folder.At("mixed.html")))
            HtmlReport.Write(OutcomeSample.Run, OutcomeSample.WithNewCause, file);
        await OpenAsync("", "mixed.html");

        Assert.That(await _page.InnerTextAsync("#verdict.invalid"), Is.EqualTo("1 new cause"));
        await Assertions.Expect(_page.Locator("#known-causes a")).ToBeHiddenAsync();
        Assert.That(await _page.Locator(".finding.known").AllTextContentsAsync(), Is.EqualTo(["a value has two versions"]));
        await _page.ClickAsync("#known-causes > summary");
        await _page.ClickAsync("#known-causes a");
        Assert.That(await _page.InnerTextAsync("#known-causes"), Does.Contain("A forwarded write"));
        await _page.ClickAsync("#new-causes button");
        Assert.That(await _page.InnerTextAsync(".explained"), Does.Contain("n2 returned A"));
        Assert.That(_troubles, Is.Empty);
    }

    /// <summary>Presses a control at once, since the lists change by themselves; false if there are not so many.</summary>
    private Task<bool> PressAsync(string place, int number) => _page.EvaluateAsync<bool>(
        """
        async ([place, number]) => {
          const control = [...document.querySelectorAll(`${place} :is(button, summary, tr[tabindex])`)].filter(one => one.checkVisibility() && !one.disabled)[number];
          control?.click();
          await new Promise(requestAnimationFrame);
          return control !== undefined;
        }
        """,
        new object[] { place, number });

    private async Task OpenAsync(string link, string file = "report.html")
    {
        _troubles.Clear();
        _page = await _chromium!.OpenAsync(_troubles);
        _page.Request += (_, request) => { if (!request.Url.StartsWith("file:", StringComparison.Ordinal)) _troubles.Add(request.Url); };
        await _page.GotoAsync(new Uri(_folder.At(file)) + link);
        await _page.WaitForFunctionAsync("() => globalThis.report?.values");
    }
}
