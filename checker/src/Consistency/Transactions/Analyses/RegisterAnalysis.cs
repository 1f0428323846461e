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
/// Analyzes rw-register histories, whose version order is only partly known. If the known part shows no anomaly, the
/// remaining orders are searched, for serializability and snapshot isolation. For some weaker models, anomalies may be
/// missed.
/// </summary>
internal sealed class RegisterAnalysis(TransactionTable table, ForbiddenAnomalies forbidden, CheckBudget budget) : Analysis(table, forbidden, budget)
{
    private RegisterSources? _sources;

    private RegisterSources Sources => _sources ?? throw new InvalidOperationException("the sources are resolved first");

    protected override bool[] Resolve(KeyIndex index, StepChains chains)
    {
        _sources = new RegisterSources(index);
        RequireUniqueWrites(index, Sources.WrittenTwice);
        return Sources.IsObserved;
    }

    protected override void CheckReads(KeyIndex index, StepChains chains)
    {
        new RegisterReads(index, chains, Sources, Log).Check();
        LostUpdates.Find(index, chains, Log, VersionOf);

        // A version is identified by its write step, and the initial version by its key.
        long? VersionOf(int step) => Sources.Of(step) switch
        {
            WriterLookup.NoWriter => null,
            RegisterSources.Initial => -1L - Table.Steps[step].Key,
            var write => write,
        };
    }

    protected override VersionFacts FactsOf(KeyIndex index, StepChains chains) =>
        new(step => chains.IsExternal(step) ? Sources.Of(step) : WriterLookup.NoWriter, (_, _) => false);

    protected override Dependencies AddDependencies(KeyIndex index, StepChains chains, EdgeList edges, OrderLevel level, CheckBudget within)
    {
        var orders = new RegisterOrders(index, chains, Sources, IsCommitted, level, Forbidden.KeyOrder, within);
        new RegisterEdges(index, chains, Sources, orders, IsCommitted, edges).AddAll();
        return new Dependencies(new RegisterProof(index, Sources, orders), _ => new RegisterPairs(index, orders, level, within).Find());
    }

    protected override void CheckAfterCycles(KeyIndex index, IDependencyProof proof) => new VersionCycles(index, (RegisterProof)proof, Log, Budget).Find();
}
