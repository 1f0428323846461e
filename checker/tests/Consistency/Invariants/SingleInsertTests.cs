using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.InvariantRun;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class SingleInsertTests
{
    [Test]
    public void Two_inserts_of_one_key_are_a_violation() => IsOnly("G2", Check("adya-g2", new HistoryBuilder().Does("insert", Row(1, 7), 0, 2).Does("insert", Row(1, 8), 1, 3)));

    [Test]
    public void Two_inserts_of_one_key_are_valid_if_only_one_succeeds() => Assert.That(
        Check("adya-g2", new HistoryBuilder().Does("insert", Row(1, 7), 0, 2).Does("insert", Row(1, 8), 1, 3, OperationType.Fail).Does("insert", Row(2, 9), 4, 5)).Verdict,
        Is.EqualTo(Verdict.Valid));

    [TestCase("insert/k 1; insert/k 2", "G2 #1 #3: #1 (insert 1 by process 0) and #3 (insert 2 by process 1) both found no row for key k and inserted one.")]
    [TestCase("insert [k 1]", "not-in-model: #1 (insert [k 1] by process 0) is not an insert of a key and [a b].")]
    [TestCase("insert 1", "not-in-model: #1 (insert 1 by process 0) is not an insert of a key and [a b].")]
    [TestCase("fly/k 1", "not-in-model: #1 (fly 1 by process 0) is not an insert of a key and [a b].")]
    [TestCase("insert/x [k [1 nil]]; insert/y [k [nil 2]]", "")]
    public void The_key_comes_from_the_operation_or_else_from_its_value(string history, string expected) =>
        Assert.That(CallScript.Told("adya-g2", history), Is.EqualTo(expected));

    private static OperationValue Row(long key, long id) => OperationValue.Of(key, OperationValue.Of(OperationValue.Nil, id));
}
