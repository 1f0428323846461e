using System.Collections;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>
/// Reads and writes a run's <c>executed-points.txt</c>: the point table's digest, and a base64 bitmap of executed
/// instrumentation points.
/// </summary>
internal static class ExecutedPoints
{
    private const string FileName = "executed-points.txt";

    /// <summary>
    /// Saves the instrumentation points that any node executed. Does nothing for an uninstrumented build.
    /// </summary>
    public static async Task WriteAsync(ICluster cluster, string runFolder, CancellationToken cancellationToken)
    {
        if (cluster.Abilities.Points is not { } table)
            return;
        var executed = new BitArray(table.Points.Length);
        foreach (var node in cluster.Nodes)
            executed.Or(await node.Points!.ReadExecutedAsync(cancellationToken));
        await WriteAsync(table, executed, runFolder, cancellationToken);
    }

    public static Task WriteAsync(
        PointTable table, BitArray executed, string runFolder, CancellationToken cancellationToken)
    {
        var bytes = new byte[(executed.Length + 7) / 8];
        executed.CopyTo(bytes, 0);
        return File.WriteAllLinesAsync(
            Path.Combine(runFolder, FileName), [table.Digest, Convert.ToBase64String(bytes)], cancellationToken);
    }

    /// <summary>
    /// Loads a run's executed points as a bitmap by id. All bits are clear if the file is missing or from another
    /// build.
    /// </summary>
    public static BitArray Read(PointTable table, string runFolder)
    {
        var path = Path.Combine(runFolder, FileName);
        return File.Exists(path) && File.ReadAllLines(path) is [var digest, var bits] && digest == table.Digest
            ? new BitArray(Convert.FromBase64String(bits)) { Length = table.Points.Length }
            : new BitArray(table.Points.Length);
    }
}
