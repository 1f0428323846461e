using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

internal sealed class NonadjacentGraphTests
{
    // Of two transactions, nodes 0 and 1 are those from which no anti-dependency may follow, 2 and 3 the others.
    [TestCase("0 rw 1", "2 rw 1")]
    [TestCase("0 ww 1", "0 ww 3, 2 ww 3")]
    [TestCase("0 wr 1", "")]
    public void An_anti_dependency_may_follow_any_other_dependency_of_the_mask(string edge, string expected)
    {
        var mask = DependencyMask.Of(OrderLevel.Data, DependencyKind.WriteWrite, DependencyKind.ReadWrite);
        Assert.That(DrawnGraph.Text(NonadjacentGraph.Of(DrawnGraph.Of(edge), mask)), Is.EqualTo(expected));
    }

    [TestCase("0 rw 1", false, "2 rw 1")]
    [TestCase("0 wr 1", true, "0 wr 3, 2 wr 3")]
    [TestCase("0 ww 1", true, "0 ww 1, 2 ww 1")]
    [TestCase("0 inferred 1", false, "0 inferred 1, 2 inferred 1")]
    [TestCase("0 inferred 1", true, "2 inferred 1")]
    public void Under_prefix_consistency_an_anti_dependency_may_only_follow_a_read(string edge, bool infersMissed, string expected) =>
        Assert.That(DrawnGraph.Text(NonadjacentGraph.OfPrefixes(DrawnGraph.Of(edge), infersMissed)), Is.EqualTo(expected));

    [Test]
    public void An_anti_dependency_may_follow_a_real_time_edge() =>
        Assert.That(Enumerable.Range(0, 4).Select(NonadjacentGraph.Of(DrawnGraph.Of("", [1, 2]), DependencyMask.All).FirstAfter), Is.EqualTo(new[] { 3, 4, 3, 4 }));
}
