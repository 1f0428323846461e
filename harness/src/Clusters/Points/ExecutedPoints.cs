using System.Collections;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary><c>executed-points.txt</c> of a run: the digest of the table, and a bit for each point in base64.</summary>
internal static class ExecutedPoints
{
    private const string FileName = "executed-points.txt";

    /// <summary>Writes nothing for a build without points.</summary>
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

    /// <summary>By id. A run of another build has executed none.</summary>
    public static BitArray Read(PointTable table, string runFolder)
    {
        var path = Path.Combine(runFolder, FileName);
        return File.Exists(path) && File.ReadAllLines(path) is [var digest, var bits] && digest == table.Digest
            ? new BitArray(Convert.FromBase64String(bits)) { Length = table.Points.Length }
            : new BitArray(table.Points.Length);
    }
}
