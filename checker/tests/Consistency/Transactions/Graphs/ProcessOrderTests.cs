using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

internal sealed class ProcessOrderTests
{
    [Test]
    public void Process_order_skips_other_processes_and_uncommitted_transactions()
    {
        var script = new TransactionScript().Ok(0, 1, "w x 1", process: 1).Ok(2, 3, "w x 2", process: 1).Ok(4, 5, "w x 3", process: 2).Ok(6, 7, "w x 4", process: 1);
        var events = script.ToEvents();
        events[3] = events[3] with { Type = OperationType.Fail };
        var edges = new EdgeList(StepMeter.Ample);
        ProcessOrder.AddTo(edges, TransactionTable.Of(TransactionModel.RwRegister, events), [true, false, true, true]);
        Assert.That(DrawnGraph.Text(edges), Is.EqualTo("0 process 3"));
    }
}
