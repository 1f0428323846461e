using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

internal sealed class ComponentsTests
{
    private const string TwoRings = "0 ww 3, 3 ww 0, 3 ww 2, 2 ww 1, 1 ww 2, 1 ww 4";

    [Test]
    public void Components_are_ascending_and_in_the_order_of_their_first_nodes() =>
        Assert.That(Components.Find(DrawnGraph.Of(TwoRings), DependencyMask.All, StepMeter.Ample), Is.EqualTo(new int[][] { [0, 3], [1, 2] }));

    [Test]
    public void Each_node_counts_as_a_step()
    {
        var meter = new StepMeter();
        Assert.That(meter.StepsOf(() => Components.Find(DrawnGraph.Of(TwoRings), DependencyMask.All, meter.Budget)), Is.EqualTo(5));
    }
}
