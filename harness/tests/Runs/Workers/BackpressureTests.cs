using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs.Workers;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Workers;

internal sealed class BackpressureTests
{
    [TestCase(5, 1)]
    [TestCase(100, 2)]
    [TestCase(3000, 5)]
    public void Timeouts_follow_the_measured_latency(int milliseconds, double factor)
    {
        var profile = new NodeProfile { WriteLatency = TimeSpan.FromMilliseconds(milliseconds) };

        Assert.That(new Backpressure(profile).TimeoutFactor, Is.EqualTo(factor).Within(0.001));
    }

    [TestCase(5, 0, 1)]
    [TestCase(10, 500, 4)]
    public void Only_a_lasting_backlog_slows_writers_down(int slowWrites, int pause, double factor)
    {
        var backpressure = new Backpressure(NodeProfile.Assumed);

        for (var i = 0; i < slowWrites; i++)
            backpressure.AddAcknowledgedWrite(TimeSpan.FromMilliseconds(500));

        Assert.That((backpressure.PauseAfterWrite, backpressure.TimeoutFactor), Is.EqualTo((TimeSpan.FromMilliseconds(pause), factor)));
    }
}
