using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

internal sealed class AppendEdgesTests
{
    private const string TwoMissTwo = "0-10: append x 1 | 1-4: append x 2 | 2-3: r x [] | 5-6: r x []";

    [TestCase("append x 1 | r x [1]; r x [1]", "0 wr 1")]
    [TestCase("append x 1 | r x []; r x [1]", "0 wr 1, 1 rw 0")]
    [TestCase("append x 1 | append x 2 | r x [1]", "0 ww 1, 0 wr 2, 2 rw 1")]
    [TestCase("append x 1 | r x []; append x 2", "1 inferred 0")]
    public void A_reader_comes_after_what_it_saw_and_before_what_it_missed(string history, string expected) =>
        Assert.That(DrawnGraph.Text(EdgesOf(new DrawnHistory(history))), Is.EqualTo(expected));

    [Test]
    public void Up_to_a_million_edges_of_a_key_each_reader_comes_before_each_unread_append() =>
        Assert.That(EdgesOf(WithManyUnread(TwoMissTwo, steps: 2048)).Count, Is.EqualTo(2 * 512));

    [TestCase(TwoMissTwo, "2 rw 0, 2 rw 1, 3 rw 1")]
    [TestCase("0-10: append x 1 | 1-1: r x []; append x 2", "1 inferred 0")]
    public void Above_the_edge_limit_a_reader_precedes_one_completed_append_or_the_concurrent_ones(string history, string expected) =>
        Assert.That(DrawnGraph.Text(EdgesOf(WithManyUnread(history, steps: 2049))), Is.EqualTo(expected));

    [Test]
    public void Each_failed_append_that_is_passed_over_counts_as_a_step()
    {
        var history = new DrawnHistory("0-1 fail: append x 1; append x 2; append x 3 | r x [] | r x [1 2 3]");
        Assert.That(history.Meter.StepsOf(() => EdgesOf(history)), Is.EqualTo(3 + 3));
    }

    /// <summary>Fills a history with two unread appends up to 512 of them, and to so many steps in all.</summary>
    private static DrawnHistory WithManyUnread(string history, int steps)
    {
        var padding = string.Join("; ", Enumerable.Repeat("r x []", steps - 510 - history.Count(letter => letter == 'x')));
        return new DrawnHistory([history, .. Enumerable.Range(3, 510).Select(value => $"20-30: append x {value}"), $"40-50 fail: {padding}"]);
    }

    private static EdgeList EdgesOf(DrawnHistory history)
    {
        var edges = new EdgeList(StepMeter.Ample);
        new AppendEdges(history.Index, history.Chains, history.OrdersOfLists(), history.Committed, edges, OrderLevel.RealTime, history.Meter.Budget).AddAll();
        return edges;
    }
}
