using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class PairSolverTests
{
    private const int Count = 16;

    [Test]
    public void The_solver_finds_an_order_or_an_unsatisfiable_subset_of_pairs([Values(0, 20, 40)] int firstSeed)
    {
        var history = DrawnHistory.OfWriters(Count);
        for (var seed = firstSeed; seed < firstSeed + 20; seed++)
        {
            var pairs = CycleOracle.Puzzle(history, seed);
            var solver = Solver(history, pairs, "");
            var hasOrder = solver.HasOrder();
            Assert.That(hasOrder, Is.EqualTo(CycleOracle.HasOrder(Count, hasOrder ? pairs : pairs.Only(solver.Involved))), $"seed {seed}");
        }
    }

    /// <summary>Each write of the last pair has a reader that saw the other; the pairs before it have no order either, but only together.</summary>
    [Test]
    public void A_pair_that_has_no_order_by_itself_is_found_before_any_are_combined()
    {
        var history = DrawnHistory.OfWriters(8);
        var pairs = history.Pairs(3);
        foreach (var (write, reader) in new[] { (0, 2), (0, 3), (1, 2), (1, 3), (2, 0), (2, 1), (3, 0), (3, 1), (4, 6), (5, 7) })
            pairs.AddReader(write, reader);
        var solver = Solver(history, pairs, "5 wr 6, 4 wr 7");
        Assert.Multiple(() =>
        {
            Assert.That(solver.HasOrder(), Is.False);
            Assert.That(solver.Involved, Is.EqualTo(new[] { 2 }));
        });
    }

    private static PairSolver Solver(DrawnHistory history, OpenPairs pairs, string known)
    {
        var moments = new Moments(history.Table.Count, CommitRule.Serial, infersMissed: false);
        var edges = new MomentEdges(DrawnGraph.Of(moments.Count, DrawnGraph.Parse(known)), moments);
        return new PairSolver(MomentOrder.Create(edges, new int[edges.Count], StepMeter.Ample)!, moments, pairs, history.Index, history.Meter.Budget);
    }
}
