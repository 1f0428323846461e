using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class OrderChoicesTests
{
    /// <summary>The pair is chosen once alone and once with all others, and no moment is moved.</summary>
    [Test]
    public void Transactions_that_took_effect_in_the_order_of_their_ends_need_no_search()
    {
        var history = new DrawnHistory("0-3: w x 1 | 1-5: w x 2 | 2-4: r x 1 | 6-7: r x 2");
        var pairs = history.Pairs(1);
        pairs.AddReader(write: 0, transaction: 2);
        var choices = new OrderChoices(history.Index, DrawnGraph.Of("0 wr 2, 1 wr 3", [3, 3, 3, 4]), pairs, CommitRule.Serial, history.Meter.Budget);
        Assert.That(history.Meter.StepsOf(() => Assert.That(choices.HasOrder(), Is.True)), Is.EqualTo(2));
    }

    [Test]
    public void The_earlier_of_two_unorderable_pairs_is_reported()
    {
        var history = new DrawnHistory("0-8: w x 1 | 1-9: w x 2 | 2-4: w y 3 | 3-5: w y 4");
        var choices = new OrderChoices(history.Index, DrawnGraph.Of("0 rw 1, 1 rw 0, 2 rw 3, 3 rw 2"), history.Pairs(2), CommitRule.Snapshot, StepMeter.Ample);
        Assert.That((choices.HasOrder(), history.Text(choices.FindProof()!.Value.Pairs)), Is.EqualTo((false, "3?4")));
    }

    [Test]
    public void A_snapshot_isolation_proof_never_uses_two_adjacent_anti_dependencies()
    {
        var history = DrawnHistory.OfWriters(5);
        var choices = new OrderChoices(history.Index, DrawnGraph.Of("0 rw 2, 2 rw 1, 0 wr 3, 3 wr 4, 4 rw 1, 1 rw 0"), history.Pairs(1), CommitRule.Snapshot, StepMeter.Ample);
        Assert.Multiple(() =>
        {
            Assert.That(choices.HasOrder(), Is.False);
            Assert.That(choices.FindProof()!.Value.Steps.Single().Cycles.Select(DrawnGraph.Text), Is.EqualTo(new[] { "0 ww 1 rw 0", "1 ww 0 wr 3 wr 4 rw 1" }));
        });
    }

    [Test]
    public void Reaching_a_limit_reports_the_number_of_open_pairs_and_gives_no_proof()
    {
        var history = DrawnHistory.OfWriters(4);
        var budget = new CheckBudget(SearchLimits.Default with { MemoryBytes = 0 }, history.Meter, CancellationToken.None);
        var choices = new OrderChoices(history.Index, DrawnGraph.Of(4, []), history.Pairs(2), CommitRule.Serial, budget);
        var error = Assert.Throws<UndecidedException>(() => choices.HasOrder())!;
        Assert.Multiple(() =>
        {
            Assert.That(error.Kind, Is.EqualTo("memory-limit"));
            Assert.That(error.Message, Does.Contain("memory limit").And.Contain("no anomaly").And.Contain("2 pairs"));
            Assert.That(choices.FindProof(), Is.Null);
        });
    }
}
