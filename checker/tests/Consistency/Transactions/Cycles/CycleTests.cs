using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Cycles;

public sealed class CycleTests
{
    [Test]
    public void No_cycle_leads_through_nodes_between_which_is_no_dependency() =>
        Assert.That(() => Cycle.Through(DrawnGraph.Of("0 ww 1"), [0, 1], DependencyMask.All), Throws.InvalidOperationException.With.Message.EqualTo("the path is none"));
}
