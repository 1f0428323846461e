using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Reports;

internal sealed class CampaignPageTests
{
    private const string Markup = "</p><img src=x><script>alert(1)</script>";

    private static readonly RunSubject Build = new(RunSubject.ProcessDriver, "/builds/elastickv")
    {
        IsNamed = true,
        Commit = "d9a031d",
        Digest = $"sha256:{new string('d', 64)}",
        Suite = "1.0.0",
    };

    [TestCase(Verdict.Invalid, "", ExpectedResult = "Do not release")]
    [TestCase(Verdict.Unknown, "", ExpectedResult = "Do not release yet")]
    [TestCase(Verdict.Valid, "", ExpectedResult = "Release only if you accept the known bugs")]
    [TestCase(Verdict.Valid, "no list", ExpectedResult = "Release if you accept the gaps")]
    [TestCase(Verdict.Valid, "nightly", ExpectedResult = "Passed, but not the release gate")]
    [TestCase(Verdict.Valid, "shard", ExpectedResult = "Merge the shards to decide")]
    [TestCase(Verdict.Valid, "reference", ExpectedResult = "Not a test of your build")]
    public string The_advice_claims_no_more_than_was_tested(Verdict verdict, string difference)
    {
        var gate = Gate(verdict);
        var campaign = difference switch
        {
            "no list" => gate.Campaign with { KnownIssues = [] },
            "nightly" => gate.Campaign with { Name = "nightly" },
            "shard" => gate.Campaign with { Shard = new Shard(1, 2) },
            "reference" => gate.Campaign with { Tested = new([Build with { IsNamed = false }], null) },
            _ => gate.Campaign,
        };
        return new CampaignDocument(gate with { Campaign = campaign }).Advice.Title;
    }

    [TestCase(PromiseStatus.Known, ExpectedResult = "No worse than the last release")]
    [TestCase(PromiseStatus.Kept, ExpectedResult = "Release only if you accept what is worse")]
    public string A_gate_with_a_baseline_leads_with_what_is_worse(PromiseStatus was)
    {
        var gate = Gate(Verdict.Valid) with
        {
            Baseline = new Baseline("earlier", []) { Promises = [new("writes-resume", was)] },
        };

        Assert.That(
            new[] { CampaignPage.Format(gate), MarkdownSummary.Of(gate), CampaignSummary.Of(gate) },
            was == PromiseStatus.Kept
                ? Has.All.Match("(?s)Worse than the last release.*was kept.*writes-resume.*Can data be lost")
                : Has.None.Contains("Worse than"));
        return new CampaignDocument(gate).Advice.Title;
    }

    [Test]
    public void Both_reports_begin_with_the_reason_and_have_one_order()
    {
        var gate = Gate(Verdict.Valid);
        gate = gate with
        {
            Campaign = gate.Campaign with { Unsupported = [new(UntestedReason.Unavailable, "key-service", "absent")] },
            Baseline = new Baseline("earlier", []),
        };

        Assert.That(
            new[] { CampaignPage.Format(gate), MarkdownSummary.Of(gate) },
            Has.All.Match("(?s)UNKNOWN: not tested: key-service;.*/builds/elastickv.*stolen disk.*several Raft groups"
                + ".*Promised: .*baseline: earlier.*key-service: absent"));
    }

    [Test]
    public async Task The_page_shows_the_verdict_first_and_escapes_text_and_prints_collapsed_sections()
    {
        var troubles = new List<string>();
        await using var chromium = await Chromium.StartAsync();
        var page = await chromium.OpenAsync(troubles);
        await page.SetContentAsync(CampaignPage.Format(Gate(Verdict.Invalid)));

        Assert.That(await page.InnerTextAsync("header"), Does.Contain("Do not release").And.Contain("d9a031d"));
        Assert.That(await page.InnerTextAsync("#harm"), Does.Contain("is lost").And.Contain("cleartext"));
        Assert.That(await page.Locator("#writes-resume a").AllInnerTextsAsync(), Is.EqualTo(["U-09"]));
        Assert.That(await page.Locator("#harm a[href='#issue-U-18'], #issue-U-18").CountAsync(), Is.EqualTo(2));
        Assert.That(await page.InnerTextAsync("#failed"), Does.Contain(Markup));
        Assert.That(await page.Locator("script, [src], [href]:not([href^='#'])").CountAsync(), Is.Zero);
        foreach (var (width, height) in new[] { (1280, 640), (375, 740) })
        {
            await page.SetViewportSizeAsync(width, height);
            var failed = (await page.Locator("#failed").BoundingBoxAsync())!;
            Assert.That(failed.Y + failed.Height, Is.LessThan(height));
            Assert.That(await page.EvaluateAsync<int>("document.documentElement.scrollWidth"), Is.AtMost(width));
        }

        Assert.That(await page.InnerTextAsync("#listed"), Does.Not.Contain("U-33"));
        await page.EmulateMediaAsync(new PageEmulateMediaOptions { Media = Media.Print });
        Assert.That(await page.InnerTextAsync("#listed"), Does.Contain("U-33"));
        Assert.That(await page.IsVisibleAsync(".signature"));
        Assert.That(troubles, Is.Empty);
    }

    [Test]
    public async Task The_label_of_an_undecided_run_fits_its_column_in_a_wide_font()
    {
        await using var chromium = await Chromium.StartAsync();
        var page = await chromium.OpenAsync([]);
        await page.SetContentAsync(CampaignPage.Format(Gate(Verdict.Unknown)));
        await page.AddStyleTagAsync(new() { Content = "body { font-family: 'DejaVu Sans', Verdana; }" });

        var lines = await page.Locator("#undecided .label").First.EvaluateAsync<int>(
            "label => Math.round(label.offsetHeight / parseFloat(getComputedStyle(label).lineHeight))");

        Assert.That(lines, Is.EqualTo(1));
    }

    private static CampaignResult Gate(Verdict verdict)
    {
        var run = CampaignSample.Run("random");
        var campaign = new Campaign("gate", IsComplete: true, [run])
        {
            Tested = new([Build], DateTimeOffset.UnixEpoch),
            KnownIssues = KnownIssueFile.ReadShipped().Add(new(Markup, "javascript:alert(1)") { Summary = Markup }),
        };
        return new CampaignResult(campaign, [CampaignSample.Outcome(run, verdict, Markup + new string('x', 200))]);
    }
}
