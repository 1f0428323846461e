using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>The ids of a cluster's nodes: <c>n1</c>, <c>n2</c>, …</summary>
internal static class NodeIds
{
    public static ImmutableArray<string> All(int nodes) =>
        [.. Enumerable.Range(1, nodes).Select(number => string.Create(CultureInfo.InvariantCulture, $"n{number}"))];

    /// <summary>Returns a fresh Raft id with which a node rejoins as a new member.</summary>
    public static string SuccessorOf(string node) => $"{node}-successor";
}
