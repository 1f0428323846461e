using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[TestFixture]
internal sealed class ShardTests
{
    [Test]
    public void Shards_contain_every_run_once_and_take_about_the_same_time([Values(1, 2, 4, 7)] int count)
    {
        var runs = Enumerable.Range(1, 40).Select(number => CampaignSample.Run($"s{number}", number * 3)).ToList();

        var shards = Enumerable.Range(1, count).Select(number => new Shard(number, count).Of(runs)).ToList();

        var times = shards.ConvertAll(shard => shard.Sum(run => CampaignTimes.Usual(run.Plan).TotalSeconds));
        Assert.Multiple(() =>
        {
            Assert.That(shards.SelectMany(shard => shard), Is.EquivalentTo(runs));
            Assert.That(times.Max() - times.Min(), Is.LessThanOrEqualTo(135), "more than the longest run");
        });
    }
}
