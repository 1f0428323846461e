using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

internal sealed class RealTimeOrderTests
{
    [TestCase("0-1: w x 1 | 2-3: w x 2", new[] { 1, 2 })]
    [TestCase("0-2: w x 1 | 1-4: w x 2 | 3-5: w x 3", new[] { 2, 3, 3 })]
    [TestCase("0-1 info: w x 1 | 2-3: w x 2", new[] { 2, 2 })]
    [TestCase("0-0: w x 1 | 2-3: w x 2", new[] { 1, 2 })]
    [TestCase("0-1: w x 1 | 2-2: w x 2 | 3-3: w x 3", new[] { 1, 2, 3 })]
    public void A_transaction_precedes_those_invoked_after_it_completed(string history, int[] expected) =>
        Assert.That(RealTimeOrder.FirstAfter(new DrawnHistory(history).Table), Is.EqualTo(expected));

    /// <summary>Of a long history the order in time is tried first. The pairs of writes that it settles are left out then, so the graph must have it.</summary>
    [TestCase("append", "snapshot-isolation", "0-0: append x 1; append y 1; r z [] | 1-1: append x 2; r y []; append z 1")]
    [TestCase("w", "snapshot-isolation", "0-0: w x 1; w y 1; r z nil | 1-1: w x 2; r y nil; w z 1")]
    public void An_anomaly_among_completions_without_invocations_is_found_however_many_follow(string write, string consistency, string anomaly)
    {
        var tables = new[] { 0, 250 }.Select(more => new DrawnHistory([anomaly, .. Enumerable.Range(10, more).Select(time => $"{time}-{time}: {write} k{time} 1")]).Table);
        var verdicts = tables.Select(table => new TransactionChecker(table.Model, consistency) { Explains = false }.Check(table, CancellationToken.None).Result.Verdict);
        Assert.That(verdicts.ToArray(), Is.All.EqualTo(Verdict.Invalid));
    }
}
