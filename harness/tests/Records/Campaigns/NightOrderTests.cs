using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[TestFixture]
internal sealed class NightOrderTests
{
    [Test]
    public void Short_nights_run_every_scenario_before_they_repeat_one()
    {
        var runs = (from name in "abcdef"
                    from seed in (ulong[])[1, 2]
                    select CampaignSample.Scenario($"{name}", seed: seed)).ToList();
        var earlier = new List<RunOutline>();

        for (var night = 0; night < 4; night++)
        {
            foreach (var run in NightOrder.LongestWaitingFirst(runs, earlier).Take(2))
                earlier.Add(Outline(run, DateTimeOffset.UnixEpoch.AddDays(night)));
        }

        Assert.That(string.Concat(earlier.Select(run => run.Scenario)), Is.EqualTo("abcdefab"));
    }

    private static RunOutline Outline(CampaignRun run, DateTimeOffset started) => new()
    {
        Folder = run.Name,
        Started = started,
        Seconds = 1,
        Seed = run.Plan.Seed,
        Workload = run.Plan.Settings.Workload,
        Scenario = run.Name,
        Driver = run.Driver,
        Nodes = 3,
        Verdict = Verdict.Valid,
    };
}
