using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Reads;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Analyses;

/// <summary>
/// Analyzes list-append histories, in which reads reveal the version order. Cycle detection is complete for the
/// serializable models; snapshot isolation also needs a search over the order of unread appends. For some weaker
/// models, anomalies may be missed.
/// </summary>
internal sealed class AppendAnalysis(TransactionTable table, ForbiddenAnomalies forbidden, CheckBudget budget) : Analysis(table, forbidden, budget)
{
    private AppendOrders? _orders;

    private AppendOrders Orders => _orders ?? throw new InvalidOperationException("the orders are resolved first");

    protected override bool[] Resolve(KeyIndex index, StepChains chains)
    {
        _orders = new AppendOrders(index, Log);
        RequireUniqueWrites(index, Orders.WrittenTwice);
        return Orders.IsObserved;
    }

    protected override void CheckReads(KeyIndex index, StepChains chains)
    {
        new AppendReads(index, chains, Orders, Log).Check();
        LostUpdates.Find(index, chains, Log, VersionOf);

        // The packed read identifies the version. An empty list has no branch, so use the key.
        long? VersionOf(int step)
        {
            var read = Table.Steps[step].Value;
            return ListRead.Unpack(read).Length == 0 ? -1L - Table.Steps[step].Key : read;
        }
    }

    protected override VersionFacts FactsOf(KeyIndex index, StepChains chains)
    {
        var snapshots = new ListSnapshots(Table, chains);
        return new VersionFacts(SourceOf, IsBefore);

        int SourceOf(int step) => snapshots.Of(step) is not { } read ? WriterLookup.NoWriter : read.Length == 0 ? RegisterSources.Initial : Orders.LastWriter(read);

        // Unread appends come after all appends that were read.
        bool IsBefore(int write, int other) => Orders.PositionOf(write) >= 0 && (Orders.PositionOf(other) < 0 || Orders.PositionOf(write) < Orders.PositionOf(other));
    }

    protected override Dependencies AddDependencies(KeyIndex index, StepChains chains, EdgeList edges, OrderLevel level, CheckBudget within)
    {
        new AppendEdges(index, chains, Orders, IsCommitted, edges, level, within).AddAll();
        return new Dependencies(
            new AppendProof(index, chains, Orders, IsCommitted),
            isSerial => isSerial ? null : AppendPairs.Find(index, Orders, IsCommitted, level, within));
    }
}
