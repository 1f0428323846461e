using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Html;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

/// <summary>How a reader gets to a finding of a run's report, shares it, and gets back.</summary>
[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal sealed class ReportNavigationTests : IDisposable
{
    private const string View =
        "[report.view.finding, report.view.tab, report.view.mode, report.filter.key, report.view.from.toFixed(1), "
        + "report.view.to.toFixed(1)].join()";

    private readonly TestFolder _folder = new();
    private readonly List<string> _troubles = [];
    private Chromium? _chromium;
    private IPage _page = null!;

    [OneTimeSetUp]
    public async Task StartAsync()
    {
        _chromium = await Chromium.StartAsync();
        var read = new Finding("stale-read", "a stale value was read") { Operations = [9] };
        var verdict = new RunVerdict([OutcomeSample.Result(Verdict.Invalid, read)]);
        await File.WriteAllTextAsync(_folder.At("report.html"), PageSample.Write(PageSample.History(500), verdict));
        await File.WriteAllTextAsync(
            _folder.At("known.html"), PageSample.Write(new History([]), OutcomeSample.OnlyKnown));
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

    [SetUp]
    public void ForgetTroubles() => _troubles.Clear();

    [TearDown]
    public void CheckTroubles() => Assert.That(_troubles, Is.Empty);

    [Test]
    public async Task The_skip_link_moves_only_the_focus()
    {
        await OpenAsync("#r7");

        await _page.Keyboard.PressAsync("Tab");
        await _page.Keyboard.PressAsync("Enter");

        Assert.That(await ReadAsync("[document.activeElement.id, location.hash].join()"), Is.EqualTo("panel,#r7"));
    }

    [Test]
    public async Task The_request_that_the_checker_names_is_marked_and_the_rest_shown_on_request()
    {
        var same = new string('x', 300);
        var steps = OperationValue.Parse($"""[["INCR", "j", 1], ["GET", "k", "{same}wrong"], ["GET", "k", "v"]]""");
        var history = new History([.. OutcomeSample.Sequence("n1 multi A").Select(one => one with { Value = steps })]);
        var unnamed = new Finding("redis-incompatible", "INCR loses a key.") { Operations = [1] };
        var named = unnamed with { Wrong = new(1, 1, $"{same}right") };
        await File.WriteAllTextAsync(
            _folder.At("long.html"),
            PageSample.Write(history, new([OutcomeSample.Result(Verdict.Invalid, named, unnamed)])));
        await OpenAsync("#finding=1", "long.html");

        Assert.That(await _page.Locator(".explained :is(#wrong, td) mark").AllInnerTextsAsync(),
            Is.EqualTo(["GET k", " wrong"]));
        Assert.That(await _page.InnerTextAsync(".explained"), Does.Contain("2 of 3").And.Not.Contain("xwrong"));
        await _page.ClickAsync("#wrong summary");
        Assert.That(await _page.InnerTextAsync("#wrong"), Does.Contain($"{same}wrong").And.Contain($"{same}right"));
        await _page.ClickAsync(".explained dd summary");
        Assert.That(await _page.InnerTextAsync(".explained dd details"), Does.Contain("[GET k v]]"));

        await _page.PressAsync("#next", "Enter");
        await Assertions.Expect(_page.Locator("#wrong")).ToHaveCountAsync(0);
    }

    [Test]
    public async Task The_details_of_a_late_operation_come_into_view([Values(1400, 390)] int width)
    {
        await OpenAsync("#tab=operations", width: width);
        var row = _page.Locator("#tab-operations [data-call]").Nth(60);

        await row.PressAsync("Enter");
        await Assertions.Expect(_page.Locator("#call h2")).ToBeInViewportAsync();
        await _page.PressAsync("#call button", "Enter");

        await Assertions.Expect(row).ToBeFocusedAsync();
        await Assertions.Expect(row).ToBeInViewportAsync();
    }

    [Test]
    public async Task The_keyboard_turns_findings_and_copies_the_replay_command()
    {
        await File.WriteAllTextAsync(_folder.At("three.html"), PageSample.Write(PageSample.History(20)));
        await OpenAsync("#finding=1", "three.html");

        await _page.PressAsync("#next", "Enter");
        Assert.That(await ReadAsync("[report.view.finding, document.activeElement.id].join()"), Is.EqualTo("1,next"));
        await _page.Keyboard.PressAsync("Enter");
        Assert.That(await ReadAsync("document.activeElement.id"), Is.EqualTo("tab-findings"));

        await _page.ClickAsync("#to-run");
        await _page.Locator(".copy").First.PressAsync("Enter");
        Assert.That(await ReadAsync("String(getSelection())"), Does.Match("^[^ ]+ rollout --plan "));
    }

    [Test]
    public async Task Many_functions_do_not_widen_the_page_of_a_phone()
    {
        var calls = Enumerable.Range(0, 12).Select(number => $"n1 function-{number} A").ToArray();
        await File.WriteAllTextAsync(_folder.At("wide.html"), PageSample.Write(OutcomeSample.Sequence(calls)));

        await OpenAsync("", "wide.html", width: 390);

        Assert.That(await ReadAsync("String(document.documentElement.scrollWidth)"), Is.EqualTo("390"));
    }

    [Test]
    public async Task A_link_keeps_the_view_although_it_is_not_that_of_its_finding([Values("0", "+")] string zoom)
    {
        await OpenAsync("#finding=1");
        await _page.ClickAsync("#clear");
        foreach (var key in (string[])["0", zoom, "1"])
            await _page.Keyboard.PressAsync(key);
        await _page.WaitForFunctionAsync("() => location.hash.includes('mode=latency')");
        var view = await ReadAsync(View);

        await OpenAsync(await ReadAsync("location.hash"));

        Assert.That(await ReadAsync(View), Is.EqualTo(view).And.StartWith("0,findings,latency,,"));
    }

    [Test]
    public async Task Back_leads_from_a_finding_to_the_list_and_forward_to_the_finding()
    {
        await OpenAsync("");
        var list = await ReadAsync(View);
        await _page.ClickAsync("[data-finding='0']");
        var finding = await ReadAsync(View);

        await _page.GoBackAsync();
        await Assertions.Expect(_page.Locator("#all-findings")).ToBeVisibleAsync();
        Assert.That(await ReadAsync(View), Is.EqualTo(list));
        await _page.GoForwardAsync();
        await Assertions.Expect(_page.Locator(".explained")).ToBeVisibleAsync();
        Assert.That(await ReadAsync(View), Is.EqualTo(finding));
    }

    [Test]
    public async Task Unknown_parts_of_a_link_are_ignored()
    {
        await OpenAsync("");
        var plain = await ReadAsync(View);

        await OpenAsync("#@.s&tab=foo&mode=constructor&finding=x&call=y&what=1");
        Assert.That(await ReadAsync(View), Is.EqualTo(plain));
        await OpenAsync("#100%");
        Assert.That(await ReadAsync("report.filter.key"), Is.EqualTo("100%"));
    }

    [Test]
    public async Task On_a_phone_a_finding_its_log_and_an_event_are_scrolled_to()
    {
        await OpenAsync("#finding=1", "halted.html", width: 390);
        await Assertions.Expect(_page.Locator(".explained h2")).ToBeInViewportAsync();

        await _page.ClickAsync("#open-log");
        await Assertions.Expect(_page.Locator(".log [aria-current]")).ToBeInViewportAsync();

        await _page.ClickAsync("#to-events");
        await _page.Locator("#tab-events tr[data-at]").Last.ClickAsync();
        await Assertions.Expect(_page.Locator("#charts canvas").First).ToBeInViewportAsync();
    }

    [Test]
    public async Task A_known_finding_names_its_issue()
    {
        await OpenAsync("#finding=1", "known.html");

        Assert.That(await _page.InnerTextAsync(".explained"), Does.Contain("Known issue U-03 accounts"));
    }

    [TestCase("p3", "3")]
    [TestCase("3", "3")]
    [TestCase("n3", "")]
    public async Task The_process_filter_takes_the_spelling_of_the_tables(string typed, string shown)
    {
        await OpenAsync("");

        await _page.FillAsync("[name=process]", typed);

        Assert.That(
            await ReadAsync("[...new Set([...report.chosen.all].map(call => report.calls.process[call]))].join()"),
            Is.EqualTo(shown));
    }

    /// <summary>Evaluates an expression once the last change is drawn.</summary>
    private Task<string> ReadAsync(string expression) =>
        _page.EvaluateAsync<string>($"new Promise(requestAnimationFrame).then(() => {expression})");

    private async Task OpenAsync(string link, string file = "report.html", int width = 1400)
    {
        _page = await _chromium!.OpenAsync(_troubles);
        await _page.SetViewportSizeAsync(width, 600);
        await _page.GotoAsync(new Uri(_folder.At(file)) + link);
        await _page.WaitForFunctionAsync("() => globalThis.report?.values");
    }
}
