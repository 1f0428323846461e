using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Limits;

internal sealed class LimitTextTests
{
    [Test]
    public void The_time_limit_is_formatted_to_the_millisecond() => Assert.That(LimitText.OfTime(new SearchLimits(TimeSpan.FromSeconds(1) / 3, 0)), Is.EqualTo("the time limit of 0.333 s"));

    [Test]
    public void The_configured_time_limit_is_reported_instead_of_the_remaining_time() =>
        Assert.That(LimitText.OfTime(new SearchLimits(TimeSpan.FromSeconds(1), 0) { Whole = SearchLimits.Default }), Is.EqualTo("the time limit of 60 s"));
}
