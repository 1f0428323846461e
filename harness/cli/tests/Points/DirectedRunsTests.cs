using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Points;

internal sealed class DirectedRunsTests
{
    [TestCase(true, Verdict.Valid)]
    [TestCase(false, Verdict.Unknown)]
    public async Task A_build_with_points_needs_only_the_runs_that_the_runner_has_kept(bool isSpare, Verdict expected)
    {
        using var folder = new TestFolder();
        var (done, other) = (CampaignSample.Run("done"), CampaignSample.Run("other") with { IsSpare = isSpare });
        var campaign = new Campaign("pull-request", IsComplete: false, [done, other]) { NeedsEveryRun = true };
        var node = Subjects.Name(Driver.Process, binary: null, image: null, commit: null);
        var order = new CampaignOrder
        {
            Kind = CampaignKinds.Find(campaign.Name),
            Campaign = campaign,
            AllRuns = campaign.Runs,
            Budget = Timeout.InfiniteTimeSpan,
            Shard = Shard.Whole,
            Subjects = [new(new(Driver.Process, "as asked for"), MachineAbilities.OfProcesses, node)],
            KnownIssues = KnownIssueChoice.Nothing,
            Store = folder.Path,
        };
        var directed = new DirectedRuns(order, new(PointSample.Create("a()")), new(folder.Path, IsResumed: false));

        var result = await directed.RunAsync(campaign, (round, _) => Task.FromResult(new CampaignResult(
            round with { Runs = round.Runs.RemoveAll(run => run.IsSpare) },
            [CampaignSample.Outcome(done, Verdict.Valid)])));

        Assert.That(result.Verdict, Is.EqualTo(expected));
    }
}
