using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class LikelyOrderTests
{
    /// <summary>Moments 3 to 5 are those after which the three transactions begin.</summary>
    [TestCase("", new[] { 3, 4, 5, 2, 1, 0 }, new[] { 30, 20, 10, 10, 10, 10 })]
    [TestCase("0 wr 1", new[] { 3, 4, 5, 2, 0, 1 }, new[] { 20, 20, 10, 10, 10, 10 })]
    public void Moments_are_ordered_by_their_own_due_time_or_that_of_a_dependent(string known, int[] order, int[] dueThen)
    {
        var edges = new MomentEdges(DrawnGraph.Of(3, DrawnGraph.Parse(known)), new Moments(3, CommitRule.Serial, infersMissed: false));
        int[] due = [30, 20, 10, 99, 99, 99];
        Assert.Multiple(() =>
        {
            Assert.That(LikelyOrder.Of(edges, due, StepMeter.Ample), Is.EqualTo(order));
            Assert.That(due, Is.EqualTo(dueThen));
        });
    }
}
