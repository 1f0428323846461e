using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class AppendPairsTests
{
    [TestCase("append x 1 | append x 2 | append x 3 | r x [1]", OrderLevel.Data, "2?3")]
    [TestCase("append x 1; append x 2 | append x 3 | append y 4 | 0-1 fail: append x 5", OrderLevel.Data, "1?3")]
    [TestCase("0-2: append x 1 | 1-4: append x 2 | 3-5: append x 3", OrderLevel.Data, "1?2 1?3 2?3")]
    [TestCase("0-2: append x 1 | 1-4: append x 2 | 3-5: append x 3", OrderLevel.RealTime, "1?2 2?3")]
    public void The_order_of_committed_appends_is_open_unless_a_read_or_time_shows_it(string text, OrderLevel level, string expected)
    {
        var history = new DrawnHistory(text);
        Assert.That(history.Text(AppendPairs.Find(history.Index, history.OrdersOfLists(), history.Committed, level, StepMeter.Ample)), Is.EqualTo(expected));
    }
}
