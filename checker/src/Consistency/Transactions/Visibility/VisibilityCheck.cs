using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

/// <summary>
/// Checks read atomicity and causal consistency (Cerone, Bernardi and Gotsman 2015) by the method of Biswas and Enea
/// (2019). Every write visible to a reader must precede the version that it read; the model holds if and only if these
/// edges and reads-from are acyclic.
/// </summary>
internal sealed class VisibilityCheck(KeyIndex index, ExternalReads reads, VersionFacts facts, bool[] committed, IDependencyProof proof, AnomalyLog log, CheckBudget budget)
{
    private readonly EdgeList _edges = new(budget);
    private readonly Dictionary<(int Earlier, int Later), MissedWrite> _inferred = [];

    /// <param name="graph">The known dependencies.</param>
    /// <param name="isCausal">Whether visibility is transitive.</param>
    public void Check(DependencyGraph graph, bool isCausal)
    {
        var name = isCausal ? AnomalyName.CausalityViolation : AnomalyName.FracturedRead;
        var text = new VisibilityText(index, reads, facts, proof, _inferred);
        var missed = isCausal ? new CausalReads(index, reads, facts, committed, budget).FindMissed() : AtomicReads.FindMissed(reads, facts, committed, budget);
        foreach (var one in missed)
        {
            var source = facts.SourceOf(one.Read);
            if (source == RegisterSources.Initial || facts.IsBefore(source, one.Missed))
                log.Add(name, () => text.Describe(name, one));
            else if (!facts.IsBefore(one.Missed, source))
                Infer(one, index.TransactionOf[one.Missed], index.TransactionOf[source]);
        }

        if (!log.Counts.ContainsKey(name))
            FindCycles(graph, name, text);
    }

    private void Infer(MissedWrite missed, int earlier, int later)
    {
        if (earlier != later && _inferred.TryAdd((earlier, later), missed))
            _edges.Add(earlier, later, DependencyKind.Inferred);
    }

    private void FindCycles(DependencyGraph known, string name, VisibilityText text)
    {
        var seen = DependencyMask.Of(OrderLevel.Data, DependencyKind.WriteWrite, DependencyKind.WriteRead);
        for (var node = 0; node < known.Count; node++)
        {
            var targets = known.TargetsOf(node);
            for (var edge = 0; edge < targets.Length; edge++)
            {
                if (seen.Allows(known.CodesOf(node)[edge]))
                    _edges.Add(node, targets[edge], Dependency.FromCode(known.CodesOf(node)[edge]).Kind);
            }
        }

        var graph = new DependencyGraph(known.Count, _edges.From, _edges.To, _edges.Codes, firstAfter: null);
        foreach (var component in Components.Find(graph, DependencyMask.All, budget))
        {
            var cycle = new ShortestCycle(graph, budget).Within(component, DependencyMask.All);
            log.Add(name, cycle.Nodes.Length, () => text.Describe(name, cycle));
        }
    }
}
