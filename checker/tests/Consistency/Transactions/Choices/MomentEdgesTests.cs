using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class MomentEdgesTests
{
    /// <summary>Transaction 0 is over before 2 and 3 begin.</summary>
    [TestCase("1 rw 0", true)]
    [TestCase("2 rw 0", false)]
    [TestCase("3 rw 0", false)]
    [TestCase("3 rw 1, 1 rw 0", true)]
    public void A_snapshot_includes_everything_that_completed_before_it_began(string known, bool hasOrder)
    {
        var edges = new MomentEdges(DrawnGraph.Of(known, [2, 4, 4, 4]), new Moments(4, CommitRule.Snapshot, infersMissed: false));
        Assert.That(LikelyOrder.Of(edges, new int[edges.Count], StepMeter.Ample) is not null, Is.EqualTo(hasOrder));
    }
}
