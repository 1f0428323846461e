using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

internal sealed class RegisterEdgesTests
{
    [TestCase("w x 1 | r x 1; r x 1", "0 wr 1")]
    [TestCase("w x 1 | r x nil; r x 1", "0 wr 1, 1 rw 0")]
    [TestCase("0-1 fail: w x 1 | r x nil; r x 1", "")]
    public void A_second_read_adds_a_dependency_only_on_another_committed_write(string history, string expected) =>
        Assert.That(EdgesOf(history, OrderLevel.Data), Is.EqualTo(expected));

    [TestCase(OrderLevel.Data, "0 wr 1")]
    [TestCase(OrderLevel.Process, "0 wr 1")]
    [TestCase(OrderLevel.RealTime, "0 wr 1, 0 ww 2, 1 rw 2")]
    public void Writes_one_after_the_other_depend_on_each_other_where_keys_are_linearizable(OrderLevel keyOrder, string expected) =>
        Assert.That(EdgesOf("0-1: w x 1 | 2-3: r x 1 | 4-5: w x 2", keyOrder), Is.EqualTo(expected));

    private static string EdgesOf(string text, OrderLevel keyOrder)
    {
        var (history, edges) = (new DrawnHistory(text), new EdgeList(StepMeter.Ample));
        var orders = history.OrdersOfRegisters(OrderLevel.Data, keyOrder);
        new RegisterEdges(history.Index, history.Chains, new RegisterSources(history.Index), orders, history.Committed, edges).AddAll();
        return DrawnGraph.Text(edges);
    }
}
