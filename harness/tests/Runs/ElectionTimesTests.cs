using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Harness.Tests.Runs;

[TestFixture]
internal sealed class ElectionTimesTests
{
    [Test]
    public void The_median_of_three_elections_is_reused_for_nodes_with_the_same_tuning()
    {
        var (times, tuning) = (new ElectionTimes(), new NodeTuning());
        foreach (var seconds in (int[])[9, 4, 3])
        {
            Assert.That(times.Find(tuning), Is.Null);
            times.Add(tuning, TimeSpan.FromSeconds(seconds));
        }

        Assert.That(times.Find(tuning), Is.EqualTo(TimeSpan.FromSeconds(4)));
        Assert.That(times.Find(tuning with { ElectionTimeout = TimeSpan.FromSeconds(1) }), Is.Null);
        Assert.That(times.Find(tuning with { ExtraArguments = ["--ticks=9"] }), Is.Null);
    }
}
