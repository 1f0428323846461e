using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

internal sealed class TransactionReportTests
{
    [Test]
    public void Up_to_four_anomalies_are_explained_with_the_most_severe_first_and_then_the_shortest()
    {
        var result = new TransactionChecker(TransactionModel.RwRegister).Check(InTurn.Table("r x 7"), CancellationToken.None).Result;

        var report = new TransactionReport(result, [Of("a", 4), Of("b", 6), Of("b", 3), Of("c", 5), Of("d", 7), Of("e", 2)], ["serializable"], []);

        Assert.That(report.Explanation!.Text, Is.EqualTo("Not serializable.\n\na: of 4\nproof\n\ne: of 2\nproof\n\nb: of 3\nproof\n\nc: of 5\nproof\n"));
    }

    private static Anomaly Of(string name, int size) => new(name, $"of {size}", "proof") { Operations = [.. new long[size]] };
}
