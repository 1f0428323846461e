using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Cycles;

public sealed class StepAllowanceTests
{
    [Test]
    public void It_ends_with_its_last_step()
    {
        var allowance = new StepAllowance(10, StepMeter.Ample);
        Assert.That(new[] { 4, 5, 1, 1 }.Select(allowance.Take).ToArray(), Is.EqualTo(new[] { true, true, false, false }));
    }

    [Test]
    public void It_ends_for_good_4096_steps_after_the_last_look_at_which_there_was_time()
    {
        var meter = new StepMeter();
        var allowance = new StepAllowance(100_000, meter.Budget);
        allowance.Take(1);
        meter.RunOut();
        Assert.That(new[] { 4095, 1, 1 }.Select(allowance.Take).ToArray(), Is.EqualTo(new[] { true, false, false }));
    }
}
