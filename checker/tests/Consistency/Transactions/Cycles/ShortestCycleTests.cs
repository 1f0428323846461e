using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Cycles;

internal sealed class ShortestCycleTests
{
    [Test]
    public void Of_several_anti_dependencies_to_a_node_the_nearest_closes_the_cycle()
    {
        var search = new ShortestCycle(DrawnGraph.Of("0 wr 1, 1 wr 2, 1 rw 0, 2 rw 0"), StepMeter.Ample);
        var cycle = search.WithOne(DependencyMask.Of(OrderLevel.Data, DependencyKind.ReadWrite), DependencyMask.Of(OrderLevel.Data, DependencyKind.WriteRead));
        Assert.That(DrawnGraph.Text(cycle!), Is.EqualTo("0 wr 1 rw 0"));
    }

    [Test]
    public void Without_time_to_find_a_first_cycle_the_check_is_undecided()
    {
        var meter = new StepMeter();
        meter.RunOut();
        var error = Assert.Throws<UndecidedException>(() => new ShortestCycle(DrawnGraph.Of("0 ww 1, 1 ww 0"), meter.Budget).Within([0, 1], DependencyMask.All))!;
        Assert.That((error.Kind, error.Message), Is.EqualTo(("time-limit", "There is a dependency cycle, but the time limit was reached before it was located.")));
    }
}
