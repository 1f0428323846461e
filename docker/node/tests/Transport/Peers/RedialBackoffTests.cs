using Elastickv.Node.Transport.Peers;

namespace Elastickv.Node.Tests.Transport.Peers;

public sealed class RedialBackoffTests
{
    [Test]
    public void The_pause_grows_until_a_connection_lasts_or_the_peer_is_removed([Values] bool isRemoved)
    {
        var backoff = new RedialBackoff(() => !isRemoved, new Random(1));

        var pauses = Enumerable.Range(0, 20).Select(_ => backoff.Next(TimeSpan.Zero).TotalSeconds).ToArray();
        backoff.ResetIfRemoved();

        Assert.That(pauses[1..5], Is.EqualTo(new[] { 1, 1.6, 2.56, 4.096 }).Within(20).Percent);
        Assert.That(pauses[^1], Is.InRange(96.0, 144.0));
        Assert.That(backoff.IsRetrying, Is.EqualTo(!isRemoved));
        Assert.That(backoff.Next(TimeSpan.FromSeconds(1)), Is.EqualTo(TimeSpan.Zero));
    }
}
