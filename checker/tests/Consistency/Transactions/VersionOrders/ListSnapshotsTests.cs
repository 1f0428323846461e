using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.VersionOrders;

internal sealed class ListSnapshotsTests
{
    [TestCase("r x [1 2]", 2)]
    [TestCase("append x 1; r x [1]", 0)]
    [TestCase("append x 2; append x 3; r x [1 2 3]", 1)]
    [TestCase("append x 2; append x 3; r x [1 3 2]", null)]
    [TestCase("append x 2; append x 3; r x [3]", null)]
    [TestCase("r x [1]; r x [1]", null)]
    [TestCase("append x 1", null)]
    public void The_snapshot_of_a_first_read_excludes_appends_of_its_own_transaction(string transaction, int? length)
    {
        var history = new DrawnHistory(transaction);
        Assert.That(new ListSnapshots(history.Table, history.Chains).Of(history.Table.Steps.Length - 1)?.Length, Is.EqualTo(length));
    }
}
