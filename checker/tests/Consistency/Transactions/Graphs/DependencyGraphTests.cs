using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

internal sealed class DependencyGraphTests
{
    [TestCase(0, 1, "WriteRead")]
    [TestCase(0, 2, "RealTime")]
    [TestCase(1, 2, "ReadWrite")]
    [TestCase(1, 0, null)]
    public void Between_returns_the_strongest_dependency_or_null(int from, int to, string? expected) =>
        Assert.That(DrawnGraph.Of("0 rw 1, 0 wr 1, 0 rw 2, 1 rw 2", [2, 3, 3]).Between(from, to, DependencyMask.All)?.Kind.ToString(), Is.EqualTo(expected));

    [Test]
    public void An_induced_subgraph_keeps_its_edges_and_real_time_order()
    {
        var part = DrawnGraph.Of("0 ww 1, 2 rw 0, 3 wr 2", [1, 2, 3, 4]).Induce([0, 2, 3]);
        Assert.That((DrawnGraph.Text(part), part.FirstAfter(0), part.FirstAfter(1), part.FirstAfter(2)), Is.EqualTo(("1 rw 0, 2 wr 1", 1, 2, 3)));
    }
}
