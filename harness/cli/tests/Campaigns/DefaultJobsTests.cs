using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class DefaultJobsTests
{
    [TestCase("gate", "1/1", 1, ExpectedResult = 1)]
    [TestCase("gate", "2/4", 2, ExpectedResult = 3)]
    [TestCase("nightly", "1/1", 2, ExpectedResult = 3)]
    [TestCase("nightly", "1/1", 64, ExpectedResult = 4)]
    [TestCase("nightly", "1/2", 64, ExpectedResult = 1)]
    [TestCase("pull-request", "1/1", 2, ExpectedResult = 3)]
    [TestCase("soak", "1/1", 64, ExpectedResult = 1)]
    public int Long_campaigns_use_the_machine_unless_shards_must_agree(string campaign, string shard, int cores) =>
        CampaignKinds.Find(campaign).ChooseJobs(Shard.TryParse(shard) ?? throw new FormatException(shard), cores);
}
