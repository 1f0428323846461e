using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Choices;

/// <summary>Cycles among at most 32 transactions, by their definition.</summary>
internal static class CycleOracle
{
    /// <summary>Where anti-dependencies in a row are allowed, a step is another dependency and then at most one of them (Cerone and Gotsman 2018).</summary>
    public static bool HasCycle(int count, List<ChoiceEdge> edges, bool allowsAdjacentAnti = false)
    {
        var (anti, reached) = (new int[count], new int[count]);
        foreach (var edge in edges.Where(edge => edge.Dependency.Kind == DependencyKind.ReadWrite))
            anti[edge.From] |= 1 << edge.To;
        foreach (var edge in edges.Where(edge => !allowsAdjacentAnti || edge.Dependency.Kind != DependencyKind.ReadWrite))
            reached[edge.From] |= (1 << edge.To) | anti[edge.To];
        for (var via = 0; via < count; via++)
        {
            for (var node = 0; node < count; node++)
                reached[node] |= (reached[node] & (1 << via)) != 0 ? reached[via] : 0;
        }

        return Enumerable.Range(0, count).Any(node => (reached[node] & (1 << node)) != 0);
    }

    /// <summary>Tries both orders of each pair. Steps must have the numbers of their transactions.</summary>
    public static bool HasOrder(int count, OpenPairs pairs)
    {
        return From(0, []);

        bool From(int pair, List<ChoiceEdge> edges) => !HasCycle(count, edges)
            && (pair == pairs.Count
                || From(pair + 1, [.. edges, .. Before(pairs[pair].Likely, pairs[pair].Other)])
                || From(pair + 1, [.. edges, .. Before(pairs[pair].Other, pairs[pair].Likely)]));

        IEnumerable<ChoiceEdge> Before(int earlier, int later) =>
            pairs.ReadersOf(earlier).Append(earlier).Where(node => node != later).Select(node => DrawnGraph.Edge(node, DependencyKind.WriteWrite, later));
    }

    /// <summary>All writers in pairs, each write read by four to seven of them: some such puzzles have an order and some have none.</summary>
    public static OpenPairs Puzzle(DrawnHistory writers, int seed)
    {
        var (random, count) = (new Random(seed), writers.Table.Count);
        var pairs = writers.Pairs(count / 2);
        for (var read = 0; read < (4 + (seed % 4)) * count; read++)
            pairs.AddReader(read % count, random.Next(count));
        return pairs;
    }
}
