using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
internal sealed class StageExplanationsTests
{
    [Test]
    public void A_failed_comparison_is_explained_with_its_steps([Values("twins", "answers", "lives")] string stage)
    {
        using var folder = new TestFolder();
        var failure = new TwinDifference("a nonce is used twice", ["delete the sidecar"], "violations", "", "");
        var report = new TwinReport("base", "candidate", 1) { Differences = [failure] };
        if (stage == "twins")
        {
            report.Write(folder.Path);
        }
        else
        {
            File.WriteAllText(folder.At("order.json"), "{}");
            JournalSample.Write(
                new(folder.Path, IsResumed: false),
                JournalSample.Plan(new("gate", IsComplete: false, [])),
                new JournalRecord.Answered(IsLives: stage == "lives", report));
        }

        var reports = StageExplanations.List(folder.At("."), KnownIssueChoice.Nothing);

        Assert.That(reports.Single(), Does.Contain("a nonce is used twice").And.Contain("delete the sidecar"));
    }

    [Test]
    public async Task Shrinking_a_campaign_that_failed_in_a_life_names_its_replay()
    {
        using var folder = new TestFolder();
        var failure = new TwinDifference("a nonce is used twice", ["0. start one node"], "violations", "", "")
        {
            Frames = [new("start one node", null, new LifeOutcome().ToSide())],
            Reproduction = "START lone",
        };
        new TwinReport("base", "candidate", 1) { Differences = [failure] }.WriteReproductions(folder.Path)
            .Write(folder.Path);
        await File.WriteAllTextAsync(folder.At("order.json"), "{}");

        var run = await CommandLineRun.OfAsync("shrink", folder.Path);

        run.IsBadInput($"life is already the shortest. Replay it with elastickv-jepsen repro {folder.Path}/twins-");
    }
}
