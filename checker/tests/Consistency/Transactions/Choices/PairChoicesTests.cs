using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

internal sealed class PairChoicesTests
{
    /// <summary>Each odd literal denies the even one before it. 0 is sure; 2, 4 and 6 are supposed; all that follows from 6 does so through 8, and 12 plays no part.</summary>
    [Test]
    public void A_conflict_is_traced_to_its_last_single_cause_and_to_the_earlier_choices_the_latest_first()
    {
        var (choices, clauses) = (new PairChoices(8, StepMeter.Ample), new Clauses(StepMeter.Ample));
        choices.Choose(0, Clauses.None);
        foreach (var supposed in new[] { 2, 4, 6 })
        {
            choices.BeginLevel();
            choices.Choose(supposed, Clauses.None);
        }

        foreach (var reason in new int[][] { [8, 7], [10, 9, 5], [12, 9], [14, 9, 1] })
            choices.Choose(reason[0], clauses.Add(reason));
        Assert.That(choices.AnalyzeConflict([15, 11, 3], clauses), Is.EqualTo(new[] { 9, 5, 3 }));
    }

    [TestCase(true, 5)]
    [TestCase(false, 9)]
    public void Backtracking_returns_the_mark_from_before_any_propagation(bool wereDrawn, int expected)
    {
        var (choices, next) = (new PairChoices(3, StepMeter.Ample), 3);
        choices.BeginLevel();
        choices.Choose(2, Clauses.None);
        if (wereDrawn)
            choices.TryTakeNew(mark: 5, out _);
        var mark = choices.Backjump([3], mark: 9, ref next);
        Assert.That((mark, next, choices.Level, choices.IsChosen(1)), Is.EqualTo((expected, 1, 0, false)));
    }
}
