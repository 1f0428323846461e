using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

/// <summary>Graphs as text, <c>0 ww 1, 1 rw 0</c>, and cycles, <c>0 ww 1 rw 0</c>.</summary>
internal static class DrawnGraph
{
    private static readonly string[] Kinds = ["ww", "wr", "process", "time", "inferred", "rw"];

    /// <summary>A graph that ends with the last node that is named.</summary>
    public static DependencyGraph Of(string edges, int[]? firstAfter = null) =>
        Of(firstAfter?.Length ?? (Parse(edges).Max(edge => Math.Max(edge.From, edge.To)) + 1), Parse(edges), firstAfter);

    public static DependencyGraph Of(int count, List<ChoiceEdge> edges, int[]? firstAfter = null) =>
        new(count, [.. edges.Select(edge => edge.From)], [.. edges.Select(edge => edge.To)], [.. edges.Select(edge => edge.Dependency.Code)], firstAfter);

    public static ChoiceEdge Edge(int from, DependencyKind kind, int to) => new(from, to, new Dependency(kind, OrderLevel.Data), ChoiceEdge.Known);

    public static List<ChoiceEdge> Parse(string edges) =>
    [
        .. edges.Split(", ", StringSplitOptions.RemoveEmptyEntries)
            .Select(edge => edge.Split(' '))
            .Select(words => Edge(Number(words[0]), (DependencyKind)Array.IndexOf(Kinds, words[1]), Number(words[2]))),
    ];

    public static string Text(EdgeList edges) => Sorted(Enumerable.Range(0, edges.Count).Select(i => (edges.From[i], edges.To[i], edges.Codes[i])));

    public static string Text(DependencyGraph graph) =>
        Sorted(Enumerable.Range(0, graph.Count).SelectMany(node => graph.TargetsOf(node).ToArray().Select((target, i) => (node, target, graph.CodesOf(node)[i]))));

    public static string Text(Cycle cycle) => string.Concat(cycle.Nodes.Select((node, i) => $"{node} {Name(cycle.Dependencies[i])} ")) + $"{cycle.Nodes[0]}";

    public static string Text(List<ChoiceEdge> cycle) => string.Concat(cycle.Select(edge => $"{edge.From} {Name(edge.Dependency)} ")) + $"{cycle[^1].To}";

    private static string Sorted(IEnumerable<(int From, int To, byte Code)> edges) =>
        string.Join(", ", edges.Order().Select(edge => $"{edge.From} {Name(Dependency.FromCode(edge.Code))} {edge.To}"));

    private static string Name(Dependency dependency) => Kinds[(int)dependency.Kind];

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
