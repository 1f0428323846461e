using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

internal sealed class WeakerModelsTests
{
    /// <summary>Snapshot isolation and update serializability hold, and with them all that is below repeatable read.</summary>
    [Test]
    public void Models_weaker_than_a_satisfied_model_are_skipped() => Assert.That(Find("r x nil; w y 1 | r y nil; w x 1", "serializable", "G2-item"), Is.EqualTo((2, "")));

    [Test]
    public void Models_violated_by_an_earlier_finding_are_skipped() => Assert.That(Find("r x 7", "prefix", "long-fork"), Is.EqualTo((1, "garbage-read 1")));

    [Test]
    public void Models_of_single_objects_are_not_analysed() => Assert.That(Find("r x 7", "strict-serializable", "garbage-read"), Is.EqualTo((0, "")));

    private static (int Analyses, string Found) Find(string history, string asked, string found)
    {
        var analyses = 0;
        var logs = new WeakerModels(Analyse, InTurn.Budget(), new TransactionOptions()).Find(ConsistencyModels.Find(asked)!, [found]);
        return (analyses, InTurn.Named(logs.SelectMany(log => log.Kept)));

        Analysis Analyse(ForbiddenAnomalies forbidden, CheckBudget budget)
        {
            analyses++;
            return InTurn.AnalysisOf(InTurn.Table(history), forbidden, budget);
        }
    }
}
