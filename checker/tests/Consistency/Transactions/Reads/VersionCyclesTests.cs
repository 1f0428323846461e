using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Reads;

internal sealed class VersionCyclesTests
{
    [TestCase("r x 1; w x 3 | r x 2; w x 1 | r x 1; w x 2", "x = 1: #5 itself read 1 before it wrote 2", "x = 2: #3 itself read 2 before it wrote 1")]
    [TestCase("w x 1 | r x nil", "x = 1: #1 wrote 1 and completed before #3 began and read nil", "x = nil: the key had its initial value before 1")]
    [TestCase("r x nil | w x 1 | r x nil", "x = 1: #3 wrote 1 and completed before #5 began and read nil", "x = nil: the key had its initial value before 1")]
    public void Each_version_of_the_cycle_is_shown_with_why_it_is_before_the_next(string history, string one, string other)
    {
        var part = Find(history).Single().Parts.Single();

        Assert.That(part.Heading, Is.Empty);
        Assert.That(part.Transactions.Zip(part.Reasons, (version, reason) => $"{version}: {reason}"), Is.EquivalentTo(new[] { one, other }));
    }

    [Test]
    public void The_initial_version_is_shown_with_the_configured_initial_value()
    {
        var table = new TransactionTable(TransactionModel.RwRegister) { Initial = 0 };
        foreach (var operation in new TransactionScript().Ok(0, 1, "w x 1").Ok(2, 3, "r x 0").ToEvents())
            table.Add(operation);
        var analysis = InTurn.AnalysisOf(table, InTurn.ForbiddenBy("strict-serializable"), InTurn.Budget());

        analysis.Run();

        var cycle = analysis.Log.Kept.Single(anomaly => anomaly.Name is "cyclic-versions-realtime");
        Assert.That(cycle.Parts.Single().Transactions, Is.EquivalentTo(["x = 1", "x = 0"]));
    }

    [Test]
    public void Each_key_is_reported_once_with_the_cycle_that_needs_the_fewest_assumptions() => Assert.That(
        InTurn.Named(Find("w a 1 | r x 2; w x 1 | r x 1; w x 2 | w y 1 | w y 2 | r y 1; r x nil")), Is.EqualTo("cyclic-versions 3 5, cyclic-versions-realtime 7 9"));

    private static IEnumerable<Anomaly> Find(string history) =>
        InTurn.Analysed(history, "strict-serializable").Log.Kept.Where(anomaly => anomaly.Name.StartsWith(AnomalyName.CyclicVersions, StringComparison.Ordinal));
}
