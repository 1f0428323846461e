using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.InvariantRun;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class CounterInvariantTests
{
    // 5 for certain before the read, 2 while it runs, 1 perhaps, and perhaps 3 taken away.
    private static HistoryBuilder Adds => new HistoryBuilder().Does("add", 5, 0, 1).Does("add", 1, 2, 3, OperationType.Info).Does("add", -3, 4, 30).Does("add", 2, 11, 30);

    [TestCase(2)]
    [TestCase(5)]
    [TestCase(8)]
    public void A_sum_within_the_bounds_is_valid(long sum) => Assert.That(Check("counter-bounds", Adds.Does("read", sum, 10, 20)).Verdict, Is.EqualTo(Verdict.Valid));

    [TestCase(1)]
    [TestCase(9)]
    public void An_out_of_bounds_sum_is_reported_with_the_bounds(long sum)
    {
        var result = Check("counter-bounds", Adds.Does("read", sum, 10, 20));

        IsOnly("out-of-bounds", result);
        Assert.That(result.Findings[0].Message, Does.Contain("between 2 and 8"));
    }

    [Test]
    public void A_sum_that_includes_a_failed_add_is_out_of_bounds() =>
        IsOnly("out-of-bounds", Check("counter-bounds", new HistoryBuilder().Does("add", 5, 0, 1, OperationType.Fail).Does("read", 5, 2, 3)));

    [Test]
    public void An_increment_must_return_more_than_the_acknowledged_total() =>
        IsOnly("out-of-bounds", Check("counter-bounds", new HistoryBuilder().Does("incr", 1, 0, 1).Does("incr", 1, 2, 3)));

    [TestCase("add 1; add 5; add 2; read 4", "out-of-bounds #3 #7")]
    [TestCase("add 1; add 5; add 2; read 5", "out-of-bounds #3 #5 #7")]
    [TestCase("add -1; add -5; add -2; read -4", "out-of-bounds #3 #7")]
    [TestCase("add -1; add -5; add -2; read -5", "out-of-bounds #3 #5 #7")]
    [TestCase("add? -2; add 5; add 2; read 3", "out-of-bounds #3 #5 #7")]
    [TestCase("add? 2; add -5; add -2; read -3", "out-of-bounds #3 #5 #7")]
    [TestCase("incr; incr; read 0", "out-of-bounds #1 #5")]
    [TestCase("add/y 9; add/x 1; read/x 0; add/x 8", "out-of-bounds #3 #5")]
    [TestCase("add 1; read 2", "out-of-bounds #3")]
    [TestCase("add 1; read 0; read 0", "out-of-bounds #1 #3, out-of-bounds #5")]
    public void The_first_wrong_read_is_proven_by_the_fewest_changes(string history, string expected) =>
        Assert.That(CallScript.Found("counter-bounds", history), Is.EqualTo(expected));

    [TestCase("fly 1", "not-in-model: the counter model does not support the operation #1 (fly 1 by process 0).")]
    public void An_unsupported_operation_cannot_be_checked(string history, string expected) => Assert.That(CallScript.Told("counter-bounds", history), Is.EqualTo(expected));

    [TestCase("add/x 1; read/y 0; incr/x 2; read?/x", "operations 4, reads 2")]
    public void Every_operation_that_returned_a_sum_counts_as_a_read(string history, string expected) => Assert.That(CallScript.Counted("counter-bounds", history), Is.EqualTo(expected));

    [TestCase("add 1; read", "out-of-bounds #1 #3")]
    public void A_nil_read_is_checked_as_zero(string history, string expected) =>
        Assert.That(CallScript.Found("counter-bounds", history), Is.EqualTo(expected));
}
