using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

internal sealed class CampaignTimesTests
{
    [TestCase(1, false)]
    [TestCase(25, true)]
    public void On_a_slow_node_a_scenario_that_waits_for_many_entries_is_the_longest(int latency, bool isLongest)
    {
        var times = new CampaignTimes { WriteLatency = TimeSpan.FromMilliseconds(latency) };
        var plan = CampaignSample.Scenario("many").Plan;
        plan = plan with { Steps = [plan.Steps[0] with { When = plan.Steps[0].When with { Entries = 3000 } }] };
        var timed = CampaignSample.Run("random", CampaignTimes.Usual(plan).TotalSeconds).Plan;

        Assert.That(times.Expect(plan) > times.Expect(timed), Is.EqualTo(isLongest));
    }
}
