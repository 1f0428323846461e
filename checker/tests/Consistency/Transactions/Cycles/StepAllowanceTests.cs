using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Cycles;

internal sealed class StepAllowanceTests
{
    [Test]
    public void The_allowance_is_exhausted_by_its_last_step()
    {
        var allowance = new StepAllowance(10, StepMeter.Ample);
        Assert.That(new[] { 4, 5, 1, 1 }.Select(allowance.Take).ToArray(), Is.EqualTo(new[] { true, true, false, false }));
    }

    [Test]
    public void The_allowance_ends_4096_steps_after_the_last_successful_time_check()
    {
        var meter = new StepMeter();
        var allowance = new StepAllowance(100_000, meter.Budget);
        allowance.Take(1);
        meter.RunOut();
        Assert.That(new[] { 4095, 1, 1 }.Select(allowance.Take).ToArray(), Is.EqualTo(new[] { true, false, false }));
    }
}
