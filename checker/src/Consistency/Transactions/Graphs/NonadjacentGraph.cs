namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

/// <summary>
/// Transforms a dependency graph to keep only the cycles without consecutive anti-dependencies. Each node gets a second
/// copy, which anti-dependencies may enter but not leave. A shortest cycle never uses both copies.
/// </summary>
internal static class NonadjacentGraph
{
    /// <summary>
    /// Builds a graph that forbids consecutive anti-dependencies by using two copies of each node. The copies that
    /// anti-dependencies enter are numbered first, so real-time successors stay contiguous at the end.
    /// </summary>
    public static DependencyGraph Of(DependencyGraph graph, DependencyMask mask) => Of(graph, mask, dependency => dependency.IsAnti, _ => false);

    /// <summary>
    /// Builds the cycle-search graph for prefix consistency, in which an anti-dependency may follow neither another one
    /// nor a write-write edge.
    /// </summary>
    public static DependencyGraph OfPrefixes(DependencyGraph graph, bool infersMissed) => Of(
        graph,
        DependencyMask.All,
        dependency => dependency.IsAnti || (infersMissed && dependency.Kind == DependencyKind.Inferred),
        dependency => dependency.Kind is DependencyKind.WriteWrite or DependencyKind.Inferred);

    private static DependencyGraph Of(DependencyGraph graph, DependencyMask mask, Func<Dependency, bool> isMissed, Func<Dependency, bool> endsInCommit)
    {
        var count = graph.Count;
        var (from, to, codes) = (new List<int>(), new List<int>(), new List<byte>());
        for (var node = 0; node < count; node++)
        {
            var targets = graph.TargetsOf(node);
            for (var edge = 0; edge < targets.Length; edge++)
            {
                var code = graph.CodesOf(node)[edge];
                if (!mask.Allows(code))
                    continue;
                if (isMissed(Dependency.FromCode(code)))
                {
                    Add(count + node, targets[edge], code);
                    continue;
                }

                var target = targets[edge] + (endsInCommit(Dependency.FromCode(code)) ? 0 : count);
                Add(node, target, code);
                Add(count + node, target, code);
            }
        }

        return new DependencyGraph(count * 2, [.. from], [.. to], [.. codes], FirstAfter(graph));

        void Add(int source, int target, byte code)
        {
            from.Add(source);
            to.Add(target);
            codes.Add(code);
        }
    }

    private static int[]? FirstAfter(DependencyGraph graph)
    {
        if (!graph.HasRealTime)
            return null;
        var firstAfter = new int[graph.Count * 2];
        for (var node = 0; node < firstAfter.Length; node++)
            firstAfter[node] = graph.Count + graph.FirstAfter(node % graph.Count);
        return firstAfter;
    }
}
