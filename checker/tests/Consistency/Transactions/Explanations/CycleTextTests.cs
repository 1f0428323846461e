using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Explanations;

internal sealed class CycleTextTests
{
    [TestCase(8, "")]
    [TestCase(9, ", …")]
    public void The_summary_names_eight_transactions_at_most(int length, string more)
    {
        var cycle = new Cycle([.. Enumerable.Range(0, length)], [.. Enumerable.Repeat(new Dependency(DependencyKind.WriteWrite, OrderLevel.Data), length)]);

        var anomaly = new CycleText(InTurn.Table(InTurn.Times(length, i => $"w x {i}")), new TrustingProof()).Describe(cycle);

        Assert.That(
            anomaly.Summary, Does.Contain($"#1, #3, #5, #7, #9, #11, #13, #15{more} would").And.Contain("write-write"));
        Assert.That(anomaly.Operations, Has.Length.EqualTo(length));
    }
}
