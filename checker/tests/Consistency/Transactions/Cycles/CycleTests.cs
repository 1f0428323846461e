using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Cycles;

internal sealed class CycleTests
{
    [Test]
    public void Building_a_cycle_over_a_missing_dependency_throws() =>
        Assert.That(() => Cycle.Through(DrawnGraph.Of("0 ww 1"), [0, 1], DependencyMask.All), Throws.InvalidOperationException.With.Message.EqualTo("the path is none"));
}
