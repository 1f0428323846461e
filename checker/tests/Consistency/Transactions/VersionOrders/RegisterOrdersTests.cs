using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.VersionOrders;

internal sealed class RegisterOrdersTests
{
    [TestCase("w x 1; w x 2; w x 3", "1<3 2<3")]
    [TestCase("0-1 fail: w x 1; w x 2", "")]
    [TestCase("w x 1; r x 1; w x 2 | r x 1", "1<2")]
    [TestCase("w x 1; w y 1 | w x 2 | r y 1; r x 2", "1<2")]
    public void The_steps_of_one_committed_transaction_put_versions_in_order(string history, string expected) =>
        Assert.That(OrderOf(history, OrderLevel.Data), Is.EqualTo(expected));

    [TestCase("0-1: w x 1 | 2-3: w x 2 | 4-5: w x 3", "1<2 2<3")]
    [TestCase("0-2: w x 1 | 1-3: w x 2 | 4-5: w x 3", "1<3 2<3")]
    [TestCase("0-9: w x 1 | 1-2: w x 2 | 3-4: w x 3", "2<3")]
    [TestCase("0-1: r x nil; w x 1 | 2-3: w x 2", "1<2")]
    [TestCase("0-0: r x nil; w x 1 | 1-1: w x 2", "1<2")]
    public void In_real_time_order_a_version_follows_its_immediate_predecessors(string history, string expected) =>
        Assert.That(OrderOf(history, OrderLevel.RealTime), Is.EqualTo(expected));

    [Test]
    public void Each_transaction_of_the_key_and_each_writer_that_its_readers_saw_counts_as_a_step()
    {
        var history = new DrawnHistory("w x 1 | w x 2 | w y 1 | r x 1; r y 1");
        Assert.That(history.Meter.StepsOf(() => history.OrdersOfRegisters(OrderLevel.Data).LoadKey(0)), Is.EqualTo(3 + 2));
    }

    private static string OrderOf(string text, OrderLevel level)
    {
        var history = new DrawnHistory(text);
        var orders = history.OrdersOfRegisters(level);
        orders.LoadKey(0);
        return string.Join(' ', orders.Edges.Select(edge => $"{history.ValueOf(edge.From)}<{history.ValueOf(edge.To)}").Order(StringComparer.Ordinal));
    }
}
