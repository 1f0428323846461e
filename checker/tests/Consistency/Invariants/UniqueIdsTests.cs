using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.InvariantRun;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class UniqueIdsTests
{
    private static HistoryBuilder Two => new HistoryBuilder().Does("generate", 1, 0, 1).Does("generate", 2, 0, 1);

    [Test]
    public void Different_ids_are_valid() => Assert.That(Check("unique-ids", Two).Verdict, Is.EqualTo(Verdict.Valid));

    [Test]
    public void An_id_given_twice_names_both_operations()
    {
        var result = Check("unique-ids", Two.Does("generate", 1, 5, 6));

        IsOnly("duplicate-id", result);
        Assert.That(result.Findings[0].Operations, Has.Length.EqualTo(2));
    }

    [Test]
    public void An_id_from_an_indeterminate_operation_is_not_a_duplicate() => Assert.That(Check("unique-ids", Two.Does("generate", 1, 5, 6, OperationType.Info)).Verdict, Is.EqualTo(Verdict.Valid));

    [TestCase("generate 7; generate 7", "duplicate-id #1 #3: #1 (generate 7 by process 0) and #3 (generate 7 by process 1) returned the same id.")]
    public void Unique_id_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("unique-ids", history), Is.EqualTo(expected));

    [TestCase("generate 7; fly 7", "operations 2, reads 1")]
    public void Other_operations_are_ignored(string history, string expected) => Assert.That(CallScript.Counted("unique-ids", history), Is.EqualTo(expected));
}
