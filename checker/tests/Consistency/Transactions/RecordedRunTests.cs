using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

/// <summary>The checker on the history of a run, which holds other operations too.</summary>
internal sealed class RecordedRunTests
{
    [Test]
    public void Other_operations_are_left_out()
    {
        var transactions = new TransactionScript().Ok(0, 1, "w x 1").Ok(2, 3, "r x 7").ToEvents();
        Operation[] others =
        [
            .. new[] { OperationType.Invoke, OperationType.Ok }
                .Select(type => new Operation
                {
                    Index = 0,
                    Time = 0,
                    Process = 900,
                    Type = type,
                    Function = FunctionName.Enqueue,
                    Value = 5,
                }),
        ];

        var result = Check([.. others, .. transactions]);

        Assert.That((result.Verdict, result.Looked["transactions"]), Is.EqualTo((Verdict.Invalid, 2L)));
        Assert.That(result.Findings.Select(finding => finding.Kind), Is.EqualTo(new[] { "not-consistent", "garbage-read" }));
    }

    [Test]
    public void A_malformed_history_is_unknown()
    {
        var result = Check(new TransactionScript().Ok(0, 1, "w x 1").ToEvents()[1..]);

        Assert.That((result.Checker, result.Verdict, result.Findings.Single().Kind), Is.EqualTo(("rw-register", Verdict.Unknown, "malformed-history")));
    }

    [Test]
    public void A_value_written_twice_is_reported_as_untraceable()
    {
        var found = Check(new TransactionScript().Ok(0, 1, "w x 1").Ok(2, 3, "w x 1").Ok(4, 5, "r x 1").ToEvents()).Findings.Single();

        Assert.That((found.Kind, found.Message), Is.EqualTo(("written-twice", "1 was written twice to x, most recently by #3, so reads cannot be traced to one write.")));
    }

    [Test]
    public void An_unknown_consistency_model_throws() => Assert.That(
        () => new TransactionChecker(TransactionModel.RwRegister, "very-consistent"), Throws.ArgumentException.With.Message.StartsWith("\"very-consistent\" is not a consistency model"));

    private static CheckResult Check(IEnumerable<Operation> events) =>
        new TransactionChecker(TransactionModel.RwRegister).Check(
            new RunRecord
            {
                History = new History([.. events.Select((operation, index) => operation with { Index = index })]),
            },
            CancellationToken.None);
}
