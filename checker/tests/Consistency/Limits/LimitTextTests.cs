using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Limits;

public sealed class LimitTextTests
{
    [Test]
    public void Time_is_told_to_the_millisecond() => Assert.That(LimitText.OfTime(new SearchLimits(TimeSpan.FromSeconds(1) / 3, 0)), Is.EqualTo("the time limit of 0.333 s"));
}
