using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Twins;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Reports;

/// <summary>How a reader gets from a campaign's failure to its proof, its run and the next command.</summary>
[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal sealed class CampaignNavigationTests : IDisposable
{
    private const string Run = "dense/20270104T193903.346Z";

    private static readonly string Key = new('k', 900);

    private readonly TestFolder _folder = new();
    private Chromium? _chromium;

    [OneTimeSetUp]
    public async Task StartAsync() => _chromium = await Chromium.StartAsync();

    [OneTimeTearDown]
    public async Task StopAsync()
    {
        if (_chromium is not null)
            await _chromium.DisposeAsync();
    }

    public void Dispose() => _folder.Dispose();

    [Test]
    public async Task A_long_proof_says_what_was_wrong_and_has_the_rest_on_request()
    {
        var page = await OpenGateAsync();

        Assert.That(await page.InnerTextAsync("#failed"), Does.Contain("held nothing. It now").And.Not.Contain(Key));
        await page.ClickAsync("#failed summary");
        Assert.That(await page.InnerTextAsync("#failed"), Does.Contain(Key));
    }

    [Test]
    public async Task A_gate_links_to_its_promises_and_to_the_run_of_a_failure()
    {
        var page = await OpenGateAsync();

        await page.ClickAsync("a[href='promises.html']");
        await page.ClickAsync("a[href='report.html']");
        await page.ClickAsync("#failed >> text=The run's report");

        await Assertions.Expect(page.Locator("body")).ToHaveTextAsync("the run");
    }

    [Test]
    public async Task The_keyboard_selects_a_command_that_names_the_run_within_its_store()
    {
        var page = await OpenGateAsync();

        await page.FocusAsync("#failed a");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.PressAsync("Control+a");

        Assert.That(
            await page.EvaluateAsync<string>("String(getSelection())"),
            Does.StartWith($"elastickv-jepsen explain ./store/{Run}"));
    }

    [Test]
    public async Task The_way_to_approve_precedes_the_failures([Values] bool isOld)
    {
        var change = new TwinDifference("redis: SET differs", ["SET k v"], "SET", "1", "2")
        {
            Approval = isOld ? "redis SET 1 -> 2" : "00000000000a changed redis SET: 1 -> 2; example: redis: SET k v",
        };
        var twins = new TwinReport("base", "candidate", 1) { Differences = [change], Folder = "/ci/job/merged" };
        var run = CampaignSample.Run("random");
        var result = new CampaignResult(new("pull-request", false, [run]), [CampaignSample.Outcome(run, Verdict.Valid)])
        {
            Stages = [new AnswersResult(twins)],
        };
        var page = await _chromium!.OpenAsync([]);
        await page.SetContentAsync(CampaignPage.Format(result));

        Assert.That(
            new[] { await page.TextContentAsync("main"), MarkdownSummary.Of(result), CampaignSummary.Of(result) },
            Has.All.Match($"(?s){(isOld ? "compare again, then approve" : @"approve \./merged")}.*SET k v")
                .And.None.Contains("/ci/"));
    }

    /// <summary>Opens a gate whose only run was made on another machine, and has been copied to this store.</summary>
    private async Task<IPage> OpenGateAsync()
    {
        var run = CampaignSample.Run("dense") with { Command = $"elastickv-jepsen explain /ci/job/store/{Run}" };
        var outcome = CampaignSample.Outcome(run, Verdict.Invalid, $"SET {Key}: {Key} held nothing. It now holds 1.");
        outcome = outcome with { Entry = outcome.Entry with { Folder = $"/ci/job/store/{Run}" } };
        var build = new RunSubject(RunSubject.ProcessDriver, "elastickv") { IsNamed = true };
        var gate = new CampaignResult(new("gate", IsComplete: true, [run]) { Tested = new([build], null) }, [outcome]);
        var folder = Directory.CreateDirectory(_folder.At("campaigns/merged")).FullName;
        await File.WriteAllTextAsync($"{Directory.CreateDirectory(_folder.At(Run)).FullName}/report.html", "the run");
        await File.WriteAllTextAsync($"{folder}/report.html", CampaignPage.Format(gate, folder));
        await File.WriteAllTextAsync($"{folder}/promises.html", PromiseReport.FormatPage(gate, folder));
        var page = await _chromium!.OpenAsync([]);
        await page.GotoAsync(new Uri($"{folder}/report.html").AbsoluteUri);
        return page;
    }
}
