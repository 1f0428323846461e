using Elastickv.Node.Redis.Routing;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Node.Tests.Redis.Routing;

public sealed class KeyClaimsTests
{
    private static readonly TimeSpan Window = TimeSpan.FromMilliseconds(25);

    [Test]
    public void A_key_in_flight_conflicts_however_long_it_takes_and_the_loser_claims_nothing()
    {
        var time = new FakeTimeProvider();
        var claims = new KeyClaims(Window, time);
        claims.TryClaim(["a"], "first");
        time.Advance(10 * Window);

        Assert.That(claims.TryClaim(["b", "a"], "second"), Is.False);
        Assert.That(claims.TryClaim(["b"], "third"), Is.True);
    }

    [TestCase("first", "first", 0, true)]
    [TestCase("first", "second", 24, false)]
    [TestCase("first", "second", 25, true)]
    [TestCase(null, null, 24, false)]
    public void A_finished_write_conflicts_only_with_other_clients_within_the_window(
        string? first, string? second, int afterMs, bool isClaimed)
    {
        var time = new FakeTimeProvider();
        var claims = new KeyClaims(Window, time);
        claims.TryClaim(["a"], first);
        claims.Release(["a"]);
        time.Advance(TimeSpan.FromMilliseconds(afterMs));

        Assert.That(claims.TryClaim(["a"], second), Is.EqualTo(isClaimed));
    }

    [Test]
    public void Pruning_keeps_the_keys_in_flight()
    {
        var time = new FakeTimeProvider();
        var claims = new KeyClaims(Window, time);
        claims.TryClaim(["held"], "first");
        for (int i = 0; i < 3000; i++)
        {
            claims.TryClaim([$"{i}"], "first");
            claims.Release([$"{i}"]);
            time.Advance(Window);
        }

        Assert.That(claims.TryClaim(["held"], "second"), Is.False);
    }
}
