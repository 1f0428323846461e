using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Cycles;

internal sealed class ChosenCyclesTests
{
    [Test]
    public void Cycles_with_a_read_or_an_anti_dependency_are_reported_along_with_a_write_cycle() =>
        Assert.That(Find("0 ww 1, 1 ww 0, 0 ww 2, 2 wr 0, 0 ww 3, 3 rw 0"), Is.EqualTo("0 ww 1 ww 0; 0 ww 2 wr 0; 0 ww 3 rw 0"));

    [Test]
    public void Real_time_edges_add_only_more_severe_cycles() => Assert.That(Find("0 wr 1, 1 ww 0", [1, 2]), Is.EqualTo("0 wr 1 ww 0; 0 time 1 ww 0"));

    [TestCase("0 inferred 1, 1 wr 2, 2 wr 0, 1 rw 0", "0 inferred 1 wr 2 wr 0; 0 inferred 1 rw 0")]
    [TestCase("0 inferred 1, 1 wr 2, 2 wr 3, 3 wr 4, 4 rw 0, 0 rw 5, 5 wr 6, 6 rw 7, 7 wr 0", "0 inferred 1 wr 2 wr 3 wr 4 rw 0; 0 rw 5 wr 6 rw 7 wr 0")]
    public void A_cycle_with_an_inference_comes_before_a_shorter_one_with_more_anti_dependencies(string edges, string expected) =>
        Assert.That(Find(edges), Is.EqualTo(expected));

    [Test]
    public void The_shorter_of_two_write_cycles_in_a_component_is_reported() =>
        Assert.That(Find("0 ww 1, 1 ww 2, 2 ww 0, 3 ww 4, 4 ww 3, 0 rw 3, 4 rw 1"), Is.EqualTo("3 ww 4 ww 3"));

    [Test]
    public void The_smaller_of_two_forks_is_reported()
    {
        var graph = DrawnGraph.Of("0 wr 1, 1 wr 2, 2 rw 3, 3 wr 4, 4 rw 0, 5 wr 6, 6 rw 7, 7 wr 8, 8 rw 5");
        Assert.That(DrawnGraph.Text(CycleSearch.FindFork(graph, infersMissed: false, StepMeter.Ample)!), Is.EqualTo("5 wr 6 rw 7 wr 8 rw 5"));
    }

    private static string Find(string edges, int[]? firstAfter = null)
    {
        var forbidden = new ForbiddenAnomalies(ConsistencyModels.Find("strict-serializable")!, new TransactionOptions());
        return string.Join("; ", new CycleSearch(DrawnGraph.Of(edges, firstAfter), forbidden, StepMeter.Ample).Find().Select(DrawnGraph.Text));
    }
}
