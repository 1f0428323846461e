using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

/// <summary>Merges two pull requests of the real elastickv. The second has past bugs put back.</summary>
[Category("Recorded")]
internal sealed class RealCampaignTests
{
    [Test]
    public async Task An_innocent_change_passes_without_repeats_and_gets_a_short_summary()
    {
        using var folder = new TestFolder();
        var campaign = await UnpackAsync("pull-request-19a4c090", folder);
        File.Delete(Path.Combine(campaign, "comparisons.json"));

        var result = JournalSample.Merge(campaign);
        var visible = Regex.Replace(
            MarkdownSummary.Of(result), "</summary>.*?</details>", "", RegexOptions.Singleline,
            TimeSpan.FromMinutes(1));

        Assert.That(result.Outcomes.Where(run => BaseStage.NeedsBase(run, result)), Is.Empty);
        Assert.That(visible, Does.StartWith("## Did this change break anything? No regression"));
        Assert.That(visible.Split().Count(word => word.Length > 0), Is.AtMost(150));
    }

    [Test]
    public async Task A_bad_change_lists_its_four_bugs_once_and_keeps_the_format_that_its_retries_missed()
    {
        using var folder = new TestFolder();
        var campaign = await UnpackAsync("red-pull-request-19a4c090", folder);

        var result = JournalSample.Merge(campaign);
        var problems = CampaignProblems.List(result);
        var texts = problems.ToLookup(item => item.Tone, item => item.Text);

        string[] bugs =
        [
            "redis: ZADD answers differently", "redis: SADD answers differently",
            "sqs: CreateQueue is accepted after CreateQueue", "redis: EVAL gets another error through a follower",
        ];
        Assert.That(texts[Tone.Bad], Is.EquivalentTo(bugs));
        Assert.That(texts[Tone.Warning], Has.None.Contains("a command does not behave as in Redis: ZADD"));
        Assert.That(problems.SelectMany(item => item.ListRemedies()), Is.Empty, "its lines no longer count");
        Assert.That(texts[Tone.Warning], Has.Exactly(2).Contains("snapshot token version 72"));
        Assert.That(problems.Select(item => item.Command), Has.None.Null);
        Assert.That(CampaignConclusion.Of(result, campaign), Does.Contain("\n5 checks have no result.\n"));
    }

    private static async Task<string> UnpackAsync(string name, TestFolder folder)
    {
        await Checkout.RunAsync("tar", "-xf", "harness/cli/tests/Campaigns/pull-requests.tar.xz", "-C", folder.Path);
        return folder.At(name);
    }
}
