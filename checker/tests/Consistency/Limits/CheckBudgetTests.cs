using Elastickv.Jepsen.Checker.Consistency.Limits;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Limits;

internal sealed class CheckBudgetTests
{
    private static readonly SearchLimits Limits = new(TimeSpan.FromSeconds(10), 3 << 20);

    [Test]
    public void The_time_limit_is_checked_only_periodically()
    {
        var clock = new FakeTimeProvider();
        var budget = new CheckBudget(Limits, clock, CancellationToken.None);
        budget.CountSteps(65_536);
        clock.Advance(Limits.Time);
        budget.CountSteps(65_535);

        var e = Assert.Throws<UndecidedException>(() => budget.CountSteps(1))!;
        Assert.That((e.Kind, e.Message), Is.EqualTo(("time-limit", "Inconclusive: the check reached the time limit of 10 s.")));
    }

    [Test]
    public void Memory_may_be_used_to_the_last_byte()
    {
        var budget = new CheckBudget(Limits, new FakeTimeProvider(), CancellationToken.None);
        budget.Reserve(3 << 20);

        var e = Assert.Throws<UndecidedException>(() => budget.Reserve(1))!;
        Assert.That((e.Kind, e.Message), Is.EqualTo(("memory-limit", "Inconclusive: the check reached the memory limit of 3 MiB.")));
    }

    [TestCase(2_999, false)]
    [TestCase(3_000, true)]
    public void An_attempt_gets_half_of_the_time_and_all_memory_that_are_left(int milliseconds, bool isUp)
    {
        var clock = new FakeTimeProvider();
        var budget = new CheckBudget(Limits, clock, CancellationToken.None);
        clock.Advance(TimeSpan.FromSeconds(4));
        budget.Reserve(1 << 20);
        var half = budget.Half();
        clock.Advance(TimeSpan.FromMilliseconds(milliseconds));
        half.Reserve(2 << 20);

        Assert.That(half.TimeIsUp, Is.EqualTo(isUp));
        Assert.Throws<UndecidedException>(() => half.Reserve(1));
    }

    [Test]
    public void CheckTime_throws_when_cancelled() =>
        Assert.Throws<OperationCanceledException>(() => new CheckBudget(Limits, new FakeTimeProvider(), new CancellationToken(canceled: true)).CheckTime());
}
