using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>Names the changed functions that a test has executed.</summary>
internal static class ChangedCode
{
    public const string Label = "changed code that ran";

    private const int MaxNamed = 6;

    /// <summary>Returns the functions of those points that any node has executed since the last call.</summary>
    public static async Task<ImmutableSortedSet<string>> TakeAsync(
        IEnumerable<NodePoints?> nodes, ImmutableArray<int> ids, CancellationToken stop)
    {
        var functions = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);
        foreach (var node in ids.IsEmpty ? [] : nodes.OfType<NodePoints>())
        {
            var executed = await node.TakeAsync([.. ids.Select(id => node.Table.Points[id])], stop);
            functions = functions.Union(executed.Select(point => point.Function));
        }

        return functions;
    }

    /// <summary>Returns one line of evidence, or none without functions.</summary>
    /// <param name="scope">Follows the label, if the functions may be those of other tests too.</param>
    public static IEnumerable<string> Format(IReadOnlyCollection<string> functions, string scope = "")
    {
        var more = functions.Count > MaxNamed ? $", and {functions.Count - MaxNamed} more" : "";
        return functions.Count == 0 ? [] : [$"{Label}{scope}: {string.Join(", ", functions.Take(MaxNamed))}{more}"];
    }
}
