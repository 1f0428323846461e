using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

public sealed class RealTimeOrderTests
{
    [TestCase("0-1: w x 1 | 2-3: w x 2", new[] { 1, 2 })]
    [TestCase("0-2: w x 1 | 1-4: w x 2 | 3-5: w x 3", new[] { 2, 3, 3 })]
    [TestCase("0-1 info: w x 1 | 2-3: w x 2", new[] { 2, 2 })]
    [TestCase("0-0: w x 1 | 2-3: w x 2", new[] { 1, 2 })]
    public void After_a_transaction_come_those_that_began_when_it_had_completed(string history, int[] expected) =>
        Assert.That(RealTimeOrder.FirstAfter(new DrawnHistory(history).Table), Is.EqualTo(expected));
}
