using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.InvariantRun;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class InsertOrderTests
{
    private static HistoryBuilder InTurn => new HistoryBuilder().Does("write", 1, 0, 1).Does("write", 2, 2, 3);

    [TestCase("causal-reverse")]
    [TestCase("comments")]
    public void A_later_write_without_the_one_before_it_is_a_violation(string model) => IsOnly("reversed", Check(model, InTurn.Does("read", OperationValue.Of([2]), 4, 5)));

    [Test]
    public void Both_writes_are_valid() => Assert.That(Check("comments", InTurn.Does("read", OperationValue.Of(2, 1), 4, 5)).Verdict, Is.EqualTo(Verdict.Valid));

    [Test]
    public void Writes_at_the_same_time_may_be_seen_in_any_order() => Assert.That(
        Check("comments", new HistoryBuilder().Does("write", 1, 0, 3).Does("write", 2, 1, 4).Does("read", OperationValue.Of([2]), 5, 6)).Verdict,
        Is.EqualTo(Verdict.Valid));

    [Test]
    public void Reading_a_value_that_was_never_written_is_a_violation() => IsOnly("garbage-read", Check("comments", InTurn.Does("read", OperationValue.Of(1, 2, 3), 4, 5)));

    [TestCase(
        "insert 1; add 2; read [2]",
        "reversed #1 #3 #5: #5 (read [2] by process 2) saw 2 but not 1, although #1 (insert 1 by process 0) completed before #3 (add 2 by process 1) began.")]
    [TestCase("read [1]; write 1", "garbage-read #1: #1 (read [1] by process 0) saw 1 before any write of it began.")]
    [TestCase("fly 1", "not-in-model: #1 (fly 1 by process 0) is neither a write nor a read of all values.")]
    public void Insert_order_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("comments", history), Is.EqualTo(expected));

    [TestCase("write 1; write 2; write 3; read [1 3]", "reversed #3 #5 #7")]
    [TestCase("write 1; write 2; write 3; read [3 1]", "reversed #3 #5 #7")]
    [TestCase("write 1; write 2; write 3; read [3]", "reversed #1 #5 #7")]
    [TestCase("write? 1; write 1; write 2; read [2]", "reversed #3 #5 #7")]
    [TestCase("write 1; write 2; write 1; read [2]", "reversed #1 #3 #7")]
    [TestCase("write? 1; read [1]; write? 1", "")]
    [TestCase("write? 1; write 2; read [2]; read []", "")]
    [TestCase("write! 1; read [1]", "garbage-read #3")]
    public void A_read_is_checked_against_the_latest_write_it_saw(string history, string expected) => Assert.That(CallScript.Found("comments", history), Is.EqualTo(expected));

    [TestCase("write? 1; read [1]; write 1", "")]
    [TestCase("write? 1; write 2; write 1; read [1]", "")]
    public void A_write_that_was_repeated_may_have_taken_effect_the_first_time(string history, string expected) =>
        Assert.That(CallScript.Found("comments", history), Is.EqualTo(expected));

    [TestCase("write/a 1; write/b 2; read/b [2]", "")]
    [TestCase("write 1; read/b [1]", "")]
    [TestCase("write/a 1; read/b [1]", "garbage-read #3")]
    [TestCase("write/a 1; write/b 2; read [2]", "reversed #1 #3 #5")]
    public void A_read_of_a_key_is_about_that_key_alone(string history, string expected) => Assert.That(CallScript.Found("causal-reverse", history), Is.EqualTo(expected));
}
