using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class MomentOrderTests
{
    [Test]
    public void Adding_a_constraint_moves_its_target_and_all_successors()
    {
        var order = Ascending("0 wr 2, 2 wr 4", StepMeter.Ample);
        order.TryAdd(3, 0, label: 7, []);
        var places = Enumerable.Range(0, 5).Select(node => Enumerable.Range(0, 5).Count(other => order.IsBefore(other, node)));
        Assert.That(places, Is.EqualTo(new[] { 2, 0, 3, 1, 4 }));
    }

    [TestCase(3, 0, new[] { 7, 8 })]
    [TestCase(2, 1, new int[0])]
    [TestCase(1, 1, new int[0])]
    public void A_condition_that_closes_a_cycle_is_refused_with_the_labels_of_the_others(int from, int to, int[] labels)
    {
        var (order, cycle) = (Ascending("1 wr 2", StepMeter.Ample), new List<int>());
        order.TryAdd(0, 1, label: 7, cycle);
        order.TryAdd(2, 3, label: 8, cycle);
        Assert.Multiple(() =>
        {
            Assert.That((order.TryAdd(from, to, label: 9, cycle), order.Mark), Is.EqualTo((false, 2)));
            Assert.That(cycle, Is.EquivalentTo(labels));
        });
    }

    [Test]
    public void CutBack_keeps_only_the_constraints_before_the_mark()
    {
        var order = Ascending("", StepMeter.Ample);
        order.TryAdd(0, 1, label: 7, []);
        order.TryAdd(0, 2, label: 8, []);
        order.RollBack(1);
        Assert.That((order.Mark, order.TryAdd(1, 0, label: 9, []), order.TryAdd(2, 0, label: 9, [])), Is.EqualTo((1, false, true)));
    }

    /// <summary>A move counts one step, one for each moment that is moved (10 and 20, not 95), and one for eight places. A refusal before it leaves no work behind.</summary>
    [TestCase(10, 90, 0)]
    [TestCase(90, 10, 1 + 2 + (80 / 8))]
    public void A_satisfied_constraint_is_free_and_others_cost_only_the_affected_range(int from, int to, int steps)
    {
        var meter = new StepMeter();
        var order = Ascending("0 wr 1, 10 wr 20, 20 wr 95", meter.Budget);
        order.TryAdd(1, 0, label: 7, []);
        Assert.That(meter.StepsOf(() => order.TryAdd(from, to, label: 8, [])), Is.EqualTo(steps));
    }

    private static MomentOrder Ascending(string known, CheckBudget budget)
    {
        var edges = new MomentEdges(DrawnGraph.Of(100, DrawnGraph.Parse(known)), new Moments(100, CommitRule.Serial, infersMissed: false));
        return MomentOrder.Create(edges, [.. Enumerable.Range(1, 100), .. new int[100]], budget)!;
    }
}
