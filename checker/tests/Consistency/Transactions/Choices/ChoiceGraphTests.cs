using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class ChoiceGraphTests
{
    private const int Count = 7;

    [Test]
    public void An_edge_is_refused_if_and_only_if_it_closes_a_forbidden_cycle([Values] bool allowsAdjacentAnti)
    {
        for (var seed = 0; seed < 40; seed++)
        {
            var random = new Random(seed);
            var firstAfter = Enumerable.Range(0, Count).Select(node => Math.Min(Count, node + random.Next(1, Count))).ToArray();
            var known = Enumerable.Range(0, 4).Select(_ => Draw(random)).Where(edge => edge.From < edge.To).ToList();
            var graph = new ChoiceGraph(DrawnGraph.Of(Count, known, firstAfter), DependencyMask.All, allowsAdjacentAnti, StepMeter.Ample);
            known.AddRange(firstAfter.SelectMany((first, node) =>
                Enumerable.Range(first, Count - first).Select(to => new ChoiceEdge(node, to, Dependency.RealTime, ChoiceEdge.Known))));
            AddSome(graph, [.. known], random, allowsAdjacentAnti);
            graph.CutBack(0);
            Assert.That(graph.Mark, Is.Zero);
            AddSome(graph, [.. known], random, allowsAdjacentAnti);
        }
    }

    [Test]
    public void A_reported_cycle_starts_at_the_edge_that_closes_it([Values] bool allowsAdjacentAnti)
    {
        var graph = new ChoiceGraph(DrawnGraph.Of("1 wr 0, 0 rw 2"), DependencyMask.All, allowsAdjacentAnti, StepMeter.Ample);
        Assert.That(DrawnGraph.Text(graph.TryAdd(DrawnGraph.Edge(2, DependencyKind.WriteWrite, 1))!), Is.EqualTo("2 ww 1 wr 0 rw 2"));
    }

    /// <summary>The search from 2 back to 0 takes a step for 2 and one for its edge, and does not go on from 3; in a doubled graph it is made twice.</summary>
    [TestCase("2 rw 3", new[] { 3, 4, 4, 4 }, false, 2)]
    [TestCase("2 rw 3", new[] { 3, 4, 4, 4 }, true, 4)]
    [TestCase("0 wr 1, 2 rw 3", new[] { 4, 3, 4, 4 }, false, 2)]
    public void The_cycle_search_skips_transactions_that_began_after_the_target_completed(string edges, int[] firstAfter, bool allowsAdjacentAnti, int steps)
    {
        var meter = new StepMeter();
        var graph = new ChoiceGraph(DrawnGraph.Of(edges, firstAfter), DependencyMask.All, allowsAdjacentAnti, meter.Budget);
        Assert.That(meter.StepsOf(() => graph.TryAdd(DrawnGraph.Edge(0, DependencyKind.WriteWrite, 2))), Is.EqualTo(steps));
    }

    private static void AddSome(ChoiceGraph graph, List<ChoiceEdge> edges, Random random, bool allowsAdjacentAnti)
    {
        for (var pair = 0; pair < 12; pair++)
        {
            var (edge, mark) = (Draw(random) with { Pair = pair }, graph.Mark);
            edges.Add(edge);
            var cycle = graph.TryAdd(edge);
            Assert.That(cycle is not null, Is.EqualTo(CycleOracle.HasCycle(Count, edges, allowsAdjacentAnti)));
            if (cycle is null)
                continue;
            Assert.That((graph.Mark, cycle.TrueForAll(edges.Contains), CycleOracle.HasCycle(Count, cycle, allowsAdjacentAnti)), Is.EqualTo((mark, true, true)));
            edges.Remove(edge);
        }
    }

    private static ChoiceEdge Draw(Random random) =>
        DrawnGraph.Edge(random.Next(Count), random.Next(2) == 0 ? DependencyKind.WriteWrite : DependencyKind.ReadWrite, random.Next(Count));
}
