using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class RegisterPairsTests
{
    [TestCase("w x 1 | w x 2 | w y 3", OrderLevel.Data, "1?2")]
    [TestCase("w x 1 | r x 1; w x 2", OrderLevel.Data, "")]
    [TestCase("r x 2; w x 1 | r x nil; w x 2", OrderLevel.Data, "")]
    [TestCase("0-1: w x 1 | 2-3: w x 2 | 4-6: w x 3 | 5-7: w x 4", OrderLevel.RealTime, "3?4")]
    [TestCase("0-1: w x 1 | 2-3: w x 2", OrderLevel.Data, "1?2")]
    [TestCase("0-9: w x 1 | 3-4: w x 2 | 5-6: w x 3", OrderLevel.RealTime, "2?1 3?1")]
    [TestCase("0-9: w x 1 | 1-2: r x 1 | 3-4: w x 2 | 5-6: w x 3", OrderLevel.RealTime, "")]
    public void The_order_of_writes_is_open_unless_a_read_or_time_shows_it(string text, OrderLevel level, string expected)
    {
        var history = new DrawnHistory(text);
        Assert.That(history.Text(new RegisterPairs(history.Index, history.OrdersOfRegisters(level), level, StepMeter.Ample).Find()), Is.EqualTo(expected));
    }
}
