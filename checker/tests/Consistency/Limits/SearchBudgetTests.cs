using Elastickv.Jepsen.Checker.Consistency.Limits;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Limits;

internal sealed class SearchBudgetTests
{
    private static readonly SearchLimits Limits = new(TimeSpan.FromSeconds(10), 100);

    [TestCase(5, 5)]
    [TestCase(7, 6)]
    public void A_part_has_no_more_time_than_is_left(int asked, int given)
    {
        var clock = new FakeTimeProvider();
        var whole = new SearchBudget(Limits, clock, CancellationToken.None);
        clock.Advance(TimeSpan.FromSeconds(4));
        var part = whole.ShortenTo(TimeSpan.FromSeconds(asked));
        clock.Advance(TimeSpan.FromSeconds(given) - TimeSpan.FromTicks(1));
        var wasUp = part.TimeIsUp;
        clock.Advance(TimeSpan.FromTicks(1));

        Assert.That((wasUp, part.TimeIsUp), Is.EqualTo((false, true)));
        Assert.That(part.ShortenTo(TimeSpan.Zero).Limits.Whole, Is.SameAs(Limits));
    }

    [Test]
    public void What_a_part_reserves_and_releases_counts_for_the_whole_too()
    {
        var whole = new SearchBudget(Limits, new FakeTimeProvider(), CancellationToken.None);
        var part = whole.Part(Limits.Time, 60, CancellationToken.None);

        Assert.That((part.TryReserve(61), part.TryReserve(60), whole.TryReserve(41), whole.TryReserve(40)), Is.EqualTo((false, true, false, true)));
        part.Release(60);
        Assert.That((whole.TryReserve(10), part.TryReserve(51), part.TryReserve(50)), Is.EqualTo((true, false, true)));
    }
}
