using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;

/// <summary>A cycle in the transaction dependency graph.</summary>
/// <param name="Nodes">The nodes, none of them twice.</param>
/// <param name="Dependencies">From each node to the next.</param>
internal sealed record Cycle(ImmutableArray<int> Nodes, ImmutableArray<Dependency> Dependencies)
{
    /// <summary>
    /// The cycle's Adya class. A cycle with an inferred write-write edge is never classed as more severe than G-single,
    /// so the class holds even if the inference is wrong.
    /// </summary>
    public CycleClass Class
    {
        get
        {
            var anti = Dependencies.Count(dependency => dependency.IsAnti);
            if (anti == 1)
                return CycleClass.GSingle;
            if (anti > 1)
                return HasAdjacentAnti ? CycleClass.G2Item : CycleClass.GNonadjacent;
            if (Dependencies.Any(dependency => dependency.Kind == DependencyKind.Inferred))
                return CycleClass.GSingle;
            return Dependencies.Any(dependency => dependency.Kind == DependencyKind.WriteRead) ? CycleClass.G1c : CycleClass.G0;
        }
    }

    /// <summary>The strongest order (data, process or real time) that any edge relies on.</summary>
    public OrderLevel Level => Dependencies.Max(dependency => dependency.Level);

    private bool HasAdjacentAnti =>
        Enumerable.Range(0, Dependencies.Length).Any(i => Dependencies[i].IsAnti && Dependencies[(i + 1) % Dependencies.Length].IsAnti);

    /// <summary>
    /// Builds the cycle through the given nodes, choosing the strongest dependency that the mask allows for each edge.
    /// </summary>
    /// <exception cref="InvalidOperationException">There is no such cycle.</exception>
    public static Cycle Through(DependencyGraph graph, ImmutableArray<int> nodes, DependencyMask mask) => new(
        nodes,
        [.. nodes.Select((node, i) => graph.Between(node, nodes[(i + 1) % nodes.Length], mask) ?? throw new InvalidOperationException("the path is none"))]);
}
