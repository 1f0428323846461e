using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>The known ordering edges between <see cref="Moments"/>, in compressed sparse row form.</summary>
internal sealed class MomentEdges
{
    private readonly int[] _offsets;
    private readonly int[] _targets;

    public MomentEdges(DependencyGraph graph, Moments moments)
    {
        _offsets = new int[moments.NodeCount + 1];
        ForEach(graph, moments, (from, _) => _offsets[from + 1]++);
        for (var node = 0; node < moments.NodeCount; node++)
            _offsets[node + 1] += _offsets[node];
        _targets = new int[_offsets[^1]];
        var next = _offsets.AsSpan().ToArray();
        ForEach(graph, moments, (from, to) => _targets[next[from]++] = to);
    }

    public int Count => _offsets.Length - 1;

    public ReadOnlySpan<int> TargetsOf(int node) => _targets.AsSpan(_offsets[node].._offsets[node + 1]);

    private static void ForEach(DependencyGraph graph, Moments moments, Action<int, int> edge)
    {
        for (var node = 0; node < graph.Count; node++)
        {
            if (moments.Read(node) != moments.Commit(node))
                edge(moments.Read(node), moments.Commit(node));
            edge(moments.Begin(node), moments.Read(node));
            if (node + 1 < graph.Count)
                edge(moments.Begin(node), moments.Begin(node + 1));
            if (graph.FirstAfter(node) < graph.Count)
                edge(moments.Commit(node), moments.Begin(graph.FirstAfter(node)));
            var targets = graph.TargetsOf(node);
            var codes = graph.CodesOf(node);
            for (var i = 0; i < targets.Length; i++)
            {
                var (from, to) = moments.Of(node, targets[i], Dependency.FromCode(codes[i]).Kind);
                edge(from, to);
            }
        }
    }
}
