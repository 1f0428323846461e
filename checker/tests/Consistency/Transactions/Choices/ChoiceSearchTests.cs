using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class ChoiceSearchTests
{
    [Test]
    public void An_order_is_found_if_and_only_if_there_is_one()
    {
        var history = DrawnHistory.OfWriters(12);
        var puzzles = Enumerable.Range(0, 40).Select(seed => CycleOracle.Puzzle(history, seed)).ToArray();
        var expected = puzzles.Select(pairs => CycleOracle.HasOrder(12, pairs)).ToArray();
        Assert.That(puzzles.Select(pairs => Search(history, pairs, "").HasOrder()).ToArray(), Is.EqualTo(expected).And.Contain(true).And.Contain(false));
    }

    [TestCase("2 wr 3", "Deduced 1 likely (3 ww 2 wr 3); Supposed 0 likely ()")]
    [TestCase("3 wr 2", "Deduced 1 turned (2 ww 3 wr 2); Supposed 0 likely ()")]
    [TestCase("2 rw 3, 3 rw 2", "Impossible 1 likely (2 ww 3 rw 2, 3 ww 2 rw 3)")]
    public void The_search_makes_all_deductions_before_any_assumption(string known, string expected)
    {
        var history = DrawnHistory.OfWriters(4);
        var search = Search(history, history.Pairs(2), known, allowsAdjacentAnti: true);
        search.HasOrder();
        var told = search.ProofSteps!.Select(step => $"{step.Kind} {step.Pair} {(step.IsLikely ? "likely" : "turned")} ({string.Join(", ", step.Cycles.Select(DrawnGraph.Text))})");
        Assert.That(string.Join("; ", told), Is.EqualTo(expected));
    }

    /// <summary>Pair 0 is free, some from pair 2 on are forced, and pair 1 follows from pair 2: only a second round deduces that before pair 0 is supposed.</summary>
    [TestCase(3, 1, true)]
    [TestCase(1000, 1, true)]
    [TestCase(1001, 1, false)]
    [TestCase(1020, 50, false)]
    [TestCase(1020, 51, true)]
    public void Among_more_than_a_thousand_pairs_a_round_is_only_repeated_if_it_settled_one_in_twenty(int count, int forced, bool isRepeated)
    {
        var history = DrawnHistory.OfWriters(2 * count);
        var pairs = history.Pairs(count);
        pairs.AddReader(write: 4, transaction: 3);
        var search = Search(history, pairs, string.Join(", ", Enumerable.Range(2, forced).Select(pair => $"{2 * pair} wr {(2 * pair) + 1}").Append("5 wr 2")));
        Assert.That((search.HasOrder(), search.ProofSteps![forced].Kind), Is.EqualTo((true, isRepeated ? ChoiceStepKind.Deduced : ChoiceStepKind.Supposed)));
    }

    [Test]
    public void Each_pair_that_is_settled_counts_as_a_step()
    {
        var history = DrawnHistory.OfWriters(6);
        var search = Search(history, history.Pairs(3), "");
        Assert.That(history.Meter.StepsOf(() => search.HasOrder()), Is.EqualTo(3));
    }

    private static ChoiceSearch Search(DrawnHistory history, OpenPairs pairs, string known, bool allowsAdjacentAnti = false)
    {
        var graph = new ChoiceGraph(DrawnGraph.Of(history.Table.Count, DrawnGraph.Parse(known)), DependencyMask.All, allowsAdjacentAnti, StepMeter.Ample);
        return new ChoiceSearch(graph, pairs, history.Index, history.Meter.Budget) { ProofSteps = [] };
    }
}
