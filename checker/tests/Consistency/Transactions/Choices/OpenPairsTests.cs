using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class OpenPairsTests
{
    [TestCase("0-2: w x 1 | 1-3: w x 2", "1?2")]
    [TestCase("0-3: w x 1 | 1-2: w x 2", "2?1")]
    [TestCase("0-2 info: w x 1 | 1-3: w x 2", "2?1")]
    [TestCase("0-3 info: w x 1 | 1-2 info: w x 2", "1?2")]
    public void The_likely_order_of_two_writes_is_by_completion_and_then_by_position(string text, string expected)
    {
        var history = new DrawnHistory(text);
        Assert.That(history.Text(history.Pairs(1)), Is.EqualTo(expected));
    }

    [Test]
    public void Each_pair_counts_as_a_step()
    {
        var history = DrawnHistory.OfWriters(6);
        Assert.That(history.Meter.StepsOf(() => history.Pairs(3)), Is.EqualTo(3));
    }
}
