using Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Visibility;

internal sealed class AtomicReadsTests
{
    [Test]
    public void Each_committed_transaction_is_checked_for_missed_writes_and_costs_one_step()
    {
        var history = new DrawnHistory("w x 1; w y 1 | r x 1; r y nil | 0-1 fail: r x nil");
        var (facts, missed) = (history.FactsOfRegisters(), new List<MissedWrite>());
        var reads = new ExternalReads(history.Index, facts, history.Committed);
        var steps = history.Meter.StepsOf(() => missed.AddRange(AtomicReads.FindMissed(reads, facts, history.Committed, history.Meter.Budget)));
        Assert.That((missed.Single(), steps), Is.EqualTo((new MissedWrite(Reader: 1, Read: 3, Missed: 1), 2)));
    }
}
