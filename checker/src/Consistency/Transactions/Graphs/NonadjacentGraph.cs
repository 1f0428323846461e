namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

/// <summary>
/// Builds a graph whose cycles are those without adjacent anti-dependencies. Each node is duplicated, and the copy that
/// anti-dependencies enter has no outgoing ones. A shortest cycle never uses both copies.
/// </summary>
internal static class NonadjacentGraph
{
    /// <summary>
    /// Builds the doubled graph. The copies entered by anti-dependencies come first, so that real-time successors
    /// remain a suffix.
    /// </summary>
    public static DependencyGraph Of(DependencyGraph graph, DependencyMask mask) => Of(graph, mask, dependency => dependency.IsAnti, _ => false);

    /// <summary>
    /// Builds the doubled graph for prefix consistency, in which an anti-dependency may not follow a write-write edge
    /// either.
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
