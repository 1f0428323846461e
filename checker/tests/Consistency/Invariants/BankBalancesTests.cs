using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class BankBalancesTests
{
    private readonly List<Operation> _history = [];

    [SetUp]
    public void Clear() => _history.Clear();

    [TestCase("[[a 95] [b 105]]", Verdict.Valid)]
    [TestCase("[[a 100] [b 100]]", Verdict.Invalid)]
    [TestCase("[[a 90] [b 110]]", Verdict.Invalid)]
    [TestCase("[[a 95] [b 100]]", Verdict.Invalid)]
    public void Every_transfer_shows_once(string read, Verdict expected)
    {
        Call(0, FunctionName.Read, OperationType.Ok, null, "[[a 100] [b 100]]");
        Call(0, FunctionName.Transfer, OperationType.Ok, "[a b 5 note]");
        Call(0, FunctionName.Transfer, OperationType.Fail, "[a b 5 note]");
        Call(0, FunctionName.Read, OperationType.Ok, null, read);

        Assert.That(Judge().Verdict, Is.EqualTo(expected));
    }

    [TestCase("[[a 95] [b 105]]", Verdict.Valid)]
    [TestCase("[[a 100] [b 100]]", Verdict.Valid)]
    [TestCase("[[a 90] [b 110]]", Verdict.Invalid)]
    public void An_indeterminate_transfer_may_have_taken_effect(string read, Verdict expected)
    {
        Call(1, FunctionName.Transfer, OperationType.Info, "[a b 5 note]");
        Call(0, FunctionName.Read, OperationType.Ok, null, read);

        Assert.That(Judge().Verdict, Is.EqualTo(expected));
    }

    [TestCase(
        "read [[a 5] [b 5]]; transfer [a b 1]; transfer? [a b 2]; read [[a 5] [b 5]]",
        "wrong-balance #1 #7: #7 (read [[a 5] [b 5]] by process 3) returned a balance of 5 for account a, but the transfers only allow 2 to 4, given #1.")]
    [TestCase("transfer [a b]", "not-in-model: the bank model does not support the transfer #1 (transfer [a b] by process 0).")]
    [TestCase("transfer [a b c]", "not-in-model: the bank model does not support the transfer #1 (transfer [a b c] by process 0).")]
    public void Balance_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("bank-balances", history), Is.EqualTo(expected));

    [TestCase("read [[a 1]]; read [[a 2]]; read [[a 2]]", "wrong-total #1 #3")]
    [TestCase("read [[a 9] [b 0]]; transfer {:amount 2 :to b :from a}; read [[a 7] [b 2]]", "")]
    [TestCase("read [[a 9] [b 0]]; transfer {:from a :to b :amount 2}; read [[a 9] [b 0]]", "wrong-balance #1 #5, wrong-balance #1 #5")]
    [TestCase("read [[a 2]]; read [[a nil] 7]", "no-balance #3")]
    [TestCase("read? [[a 1]]; read? [[a 1]]; read [[a 2]]", "")]
    public void Opening_balances_are_inferred_from_the_reads(string history, string expected) =>
        Assert.That(CallScript.Found("bank-balances", history), Is.EqualTo(expected));

    [TestCase("read [[\"first account\" 6] [b 6]]", "")]
    public void Names_of_accounts_may_have_blanks(string history, string expected) => Assert.That(CallScript.Found("bank-balances", history), Is.EqualTo(expected));

    private void Call(int process, string function, OperationType outcome, string? asked, string? answered = null)
    {
        var argument = asked is null ? OperationValue.Nil : OperationValue.Parse(asked);
        Record(process, OperationType.Invoke, function, argument);
        Record(process, outcome, function, answered is null ? argument : OperationValue.Parse(answered));
    }

    private void Record(int process, OperationType type, string function, OperationValue value) =>
        _history.Add(new Operation { Index = _history.Count, Time = _history.Count, Process = process, Type = type, Function = function, Value = value });

    private CheckResult Judge() =>
        new ModelChecker("bank", "bank-balances") { Initial = 100 }
            .Check(new RunRecord { History = new History(_history) }, CancellationToken.None);
}
