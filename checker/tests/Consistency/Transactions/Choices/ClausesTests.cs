using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class ClausesTests
{
    /// <summary>The clause is kept from round to round, as it is when choices are taken back.</summary>
    [Test]
    public void Unit_propagation_sets_the_last_literal_only_when_all_others_are_false()
    {
        int[] literals = [0, 3, 4, 7];
        var (clauses, random) = (new Clauses(StepMeter.Ample), new Random(1));
        clauses.Add([.. literals]);
        for (var round = 0; round < 30; round++)
        {
            random.Shuffle(literals);
            var choices = Chosen();
            foreach (var literal in literals[..^1])
            {
                Assert.That(literals.Where(choices.IsTrue), Is.Empty);
                choices.Choose(Literal.Not(literal), Clauses.None);
                Assert.That(clauses.Propagate(literal, choices), Is.Null);
            }

            Assert.That(literals.Where(choices.IsTrue), Is.EqualTo(literals[^1..]));
        }
    }

    [Test]
    public void A_clause_with_all_literals_false_is_a_conflict([Range(1, 3)] int length)
    {
        var (clauses, clause) = (new Clauses(StepMeter.Ample), new[] { 0, 2, 4 }[..length]);
        clauses.Add([.. clause]);
        Assert.That(clauses.Propagate(0, Chosen(1, 3, 5)), Is.EquivalentTo(clause));
    }

    [Test]
    public void Nothing_follows_from_a_clause_that_is_true_already()
    {
        var (clauses, choices) = (new Clauses(StepMeter.Ample), Chosen(1, 2));
        clauses.Add([0, 2]);
        Assert.Multiple(() =>
        {
            Assert.That(clauses.Propagate(0, choices), Is.Null);
            Assert.That(choices.TryTakeNew(0, out _), Is.False);
        });
    }

    private static PairChoices Chosen(params int[] literals)
    {
        var choices = new PairChoices(4, StepMeter.Ample);
        foreach (var literal in literals)
        {
            choices.Choose(literal, Clauses.None);
            choices.TryTakeNew(0, out _);
        }

        return choices;
    }
}
