using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.Terminal;

internal sealed class QueueProgressTests
{
    [TestCase(0, 0, 20, ExpectedResult = "about 6 min left: 3 runs")]
    [TestCase(0.5, 3, 20, ExpectedResult = "about 3 min left: 3 runs")]
    [TestCase(0.5, 9, 20, ExpectedResult = "about 9 min left: 3 runs")]
    [TestCase(0.2, 2, 20, ExpectedResult = "about 8 min left: 3 runs")]
    [TestCase(0.9, 9, 20, ExpectedResult = "about 60 s left: 3 runs")]
    [TestCase(0.5, 9, 2, ExpectedResult = "2 min to the deadline: 3 runs")]
    public string The_estimate_follows_the_work_that_is_left(double done, int elapsed, int deadline) =>
        new QueueProgress(TimeSpan.FromMinutes(6))
            .Format(new(done, "3 runs"), TimeSpan.FromMinutes(elapsed), TimeSpan.FromMinutes(deadline));

    [Test]
    public void Parts_that_were_quick_do_not_hide_a_slow_one()
    {
        var line = new QueueProgress(TimeSpan.FromMinutes(6));

        var all = Enumerable.Range(1, 5).Select(minute =>
            line.Format(new(0.4 + (0.05 * minute), ""), TimeSpan.FromMinutes(minute), TimeSpan.MaxValue)).ToList();

        // Seven minutes are left.
        Assert.That(all[^1], Is.EqualTo("about 6 min left"));
    }
}
