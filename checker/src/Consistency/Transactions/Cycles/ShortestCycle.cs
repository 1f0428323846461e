using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;

/// <summary>Finds a shortest cycle of some class in a small graph, or if the graph is large, a short one.</summary>
internal sealed class ShortestCycle(DependencyGraph graph, CheckBudget budget)
{
    public const int MinLength = 2;

    private const long MaxEdgesExamined = 20_000_000;

    /// <summary>Returns the shortest cycle found in a component that is strongly connected under the mask.</summary>
    public Cycle Within(ReadOnlySpan<int> component, DependencyMask mask)
    {
        var part = graph.Induce(component);
        var search = new PathSearch(part, mask, new StepAllowance(MaxEdgesExamined, budget));

        // The first search has no step limit. It must succeed, since every node lies on a cycle.
        var best = new PathSearch(part, mask, new StepAllowance(long.MaxValue, budget)).Find(0, node => node == 0, int.MaxValue)
            ?? throw new UndecidedException("time-limit",
                "There is a dependency cycle, but the time limit was reached before it was located.");
        for (var start = 1; start < part.Count && best.Length - 1 > MinLength; start++)
            best = search.Find(start, node => node == start, best.Length - 2) ?? best;
        return Cycle.Through(graph, Name(best.AsSpan()[..^1], component), mask);
    }

    /// <summary>
    /// Returns the shortest cycle made of one edge from <c>one</c> and a path of edges from <c>others</c>, or null if
    /// none is found in time.
    /// </summary>
    public Cycle? WithOne(DependencyMask one, DependencyMask others)
    {
        var search = new PathSearch(graph, others, new StepAllowance(MaxEdgesExamined, budget));
        var sources = Sources(one);
        ImmutableArray<int>? best = null;
        for (var start = 0; start < graph.Count && best?.Length != MinLength; start++)
        {
            if (sources[start] is { } from)
                best = search.Find(start, from.Contains, best is { } known ? known.Length - 2 : int.MaxValue) ?? best;
        }

        return best is { } nodes ? Close(nodes, one, others) : null;
    }

    private Cycle Close(ImmutableArray<int> path, DependencyMask one, DependencyMask others)
    {
        var dependencies = path[..^1].Select((node, i) => graph.Between(node, path[i + 1], others)!.Value);
        return new Cycle(path, [.. dependencies, graph.Between(path[^1], path[0], one)!.Value]);
    }

    /// <summary>Returns each node's direct predecessors under the mask.</summary>
    private HashSet<int>?[] Sources(DependencyMask mask)
    {
        var sources = new HashSet<int>?[graph.Count];
        for (var node = 0; node < graph.Count; node++)
        {
            var targets = graph.TargetsOf(node);
            for (var edge = 0; edge < targets.Length; edge++)
            {
                if (mask.Allows(graph.CodesOf(node)[edge]))
                    (sources[targets[edge]] ??= []).Add(node);
            }
        }

        return sources;
    }

    private static ImmutableArray<int> Name(ReadOnlySpan<int> nodes, ReadOnlySpan<int> names)
    {
        var named = new int[nodes.Length];
        for (var i = 0; i < nodes.Length; i++)
            named[i] = names[nodes[i]];
        return ImmutableArray.Create(named);
    }
}
