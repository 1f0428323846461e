using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

internal sealed class TransactionOptionsTests
{
    /// <summary>One process overwrites x, and others see that.</summary>
    private static TransactionScript Overwritten => new TransactionScript()
        .Ok(0, 1, "w x 1", process: 1)
        .Ok(2, 3, "w x 2; w y 1", process: 1)
        .Ok(4, 5, "r x 2; w z 1", process: 2)
        .Ok(6, 7, "r z 1; r x 2", process: 3);

    private static TransactionScript Stale => new TransactionScript().Ok(0, 1, "w x 1", process: 1).Ok(2, 3, "w x 2", process: 1).Ok(4, 5, "r x 1", process: 2);

    [TestCase(OrderLevel.Data, Verdict.Valid)]
    [TestCase(OrderLevel.Process, Verdict.Valid)]
    [TestCase(OrderLevel.RealTime, Verdict.Invalid)]
    public void The_transaction_order_option_affects_the_verdict(OrderLevel order, Verdict expected) =>
        Assert.That(Check(Stale, "serializable", new TransactionOptions { TransactionOrder = order }).Result.Verdict, Is.EqualTo(expected));

    /// <summary>That x = 1 came first is only known from the process that wrote both; without it either order of the two will do.</summary>
    [TestCase(OrderLevel.Data, Verdict.Valid)]
    [TestCase(OrderLevel.Process, Verdict.Invalid)]
    [TestCase(OrderLevel.RealTime, Verdict.Invalid)]
    public void The_key_order_option_affects_the_verdict(OrderLevel order, Verdict expected)
    {
        var script = new TransactionScript()
            .Ok(0, 1, "w x 1; w a 1", process: 1)
            .Ok(2, 3, "w x 2; w b 1", process: 1)
            .Ok(4, 5, "r x 2; r b 1; w c 1", process: 2)
            .Ok(6, 7, "r c 1; r x 1", process: 3);
        var report = Check(script, "serializable", new TransactionOptions { KeyOrder = order });
        Assert.That(report.Result.Verdict, Is.EqualTo(expected), report.Explanation?.Text);
    }

    [TestCase("G1a", Verdict.Valid)]
    [TestCase("G-single-item-realtime", Verdict.Invalid)]
    public void The_check_can_be_restricted_to_listed_anomalies(string anomaly, Verdict expected) =>
        Assert.That(Check(Stale, TransactionChecker.UsualConsistency, new TransactionOptions { Anomalies = [anomaly], IsOnlyAnomalies = true }).Result.Verdict, Is.EqualTo(expected));

    [Test]
    public void An_extra_anomaly_can_be_forbidden_on_top_of_the_model() => Assert.That(
        Check(Stale, "read-committed", new TransactionOptions { Anomalies = ["G-single-item-realtime"] }).Result.Verdict, Is.EqualTo(Verdict.Invalid));

    [Test]
    public void Real_time_key_order_accepts_a_correct_store() =>
        Assert.That(Check(Overwritten, "read-committed", new TransactionOptions { KeyOrder = OrderLevel.RealTime }).Result.Verdict, Is.EqualTo(Verdict.Valid));

    private static TransactionReport Check(TransactionScript script, string consistency, TransactionOptions options) =>
        new TransactionChecker(TransactionModel.RwRegister, consistency, options: options).Check(TransactionTable.Of(TransactionModel.RwRegister, script.ToEvents()), CancellationToken.None);
}
