using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Tests.Records.Twins;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Reports;

internal sealed class LifePictureTests
{
    [Test]
    public async Task The_builds_stand_side_by_side_at_any_width_with_the_first_difference_marked()
    {
        var result = new CampaignResult(new Campaign("pull-request", IsComplete: false, []), [])
        {
            Stages = [new LivesResult(new(LifeSample.Create(hasBase: true)))],
        };
        var troubles = new List<string>();
        await using var chromium = await Chromium.StartAsync();
        var page = await chromium.OpenAsync(troubles);
        await page.SetContentAsync(CampaignPage.Format(result));

        Assert.That(await page.Locator(".life tbody tr").CountAsync(), Is.EqualTo(5));
        Assert.That(await page.Locator(".marked th").InnerTextAsync(), Does.StartWith("3. kill and restart n2"));
        Assert.That(
            await page.Locator(".marked td:last-child mark").AllInnerTextsAsync(),
            Is.EqualTo(["storage key 1, epoch 0", "raft key 2, epoch 0"]));
        Assert.That(await page.InnerTextAsync("#failed"), Does.Contain(LifeSample.LogLine).And.Contain("<b>ERR</b>"));
        foreach (var width in (int[])[1280, 375])
        {
            await page.SetViewportSizeAsync(width, 740);
            var old = (await page.Locator(".marked td").First.BoundingBoxAsync())!;
            var now = (await page.Locator(".marked td").Last.BoundingBoxAsync())!;
            var head = (await page.Locator(".life thead th").Last.BoundingBoxAsync())!;
            Assert.That(now.Y, Is.EqualTo(old.Y).Within(1));
            Assert.That(now.X, Is.EqualTo(old.X + old.Width).Within(1).And.EqualTo(head.X).Within(1));
            Assert.That(await page.EvaluateAsync<int>("document.documentElement.scrollWidth"), Is.AtMost(width));
        }

        Assert.That(troubles, Is.Empty);
    }
}
