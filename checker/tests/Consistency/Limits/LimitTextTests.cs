using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Limits;

public sealed class LimitTextTests
{
    [Test]
    public void Time_is_told_to_the_millisecond() => Assert.That(LimitText.OfTime(new SearchLimits(TimeSpan.FromSeconds(1) / 3, 0)), Is.EqualTo("the time limit of 0.333 s"));

    [Test]
    public void The_time_that_was_asked_for_is_told_and_not_what_is_left_of_it() =>
        Assert.That(LimitText.OfTime(new SearchLimits(TimeSpan.FromSeconds(1), 0) { Whole = SearchLimits.Default }), Is.EqualTo("the time limit of 60 s"));
}
