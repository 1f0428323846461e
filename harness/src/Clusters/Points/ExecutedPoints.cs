using System.Collections;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>
/// Reads and writes a folder's <c>executed-points.txt</c>: the point table's digest, and a base64 bitmap of executed
/// instrumentation points.
/// </summary>
internal static class ExecutedPoints
{
    private const string FileName = "executed-points.txt";

    private static readonly TimeSpan AddTimeout = TimeSpan.FromSeconds(30);
    private static readonly AsyncLock AddLock = new();

    /// <summary>
    /// Saves the instrumentation points that any node executed. Does nothing for an uninstrumented build.
    /// </summary>
    public static async Task WriteAsync(ICluster cluster, string runFolder, CancellationToken cancellationToken)
    {
        if (cluster.Abilities.Points is { } table)
        {
            var executed = await CollectAsync(cluster, table, cancellationToken);
            await WriteAsync(table, executed, runFolder, cancellationToken);
        }
    }

    /// <summary>
    /// Adds a cluster's points to those in a folder that several clusters share. If that fails, they count as not
    /// executed, and the cluster's removal goes on.
    /// </summary>
    public static async Task AddAsync(ICluster cluster, string? folder)
    {
        if (folder is null || cluster.Abilities.Points is not { } table || cluster.Lost.IsCancellationRequested)
            return;
        using var timeout = new CancellationTokenSource(AddTimeout);
        try
        {
            var executed = await CollectAsync(cluster, table, timeout.Token);
            using var turn = await AddLock.TakeAsync(timeout.Token);
            await WriteAsync(table, executed.Or(Read(table, folder)), folder, CancellationToken.None);
        }
        catch (Exception e)
            when (e is EngineException or IOException or InvalidDataException or OperationCanceledException)
        {
            // The report then lists more statements as not executed.
        }
    }

    public static async Task WriteAsync(
        PointTable table, BitArray executed, string runFolder, CancellationToken cancellationToken)
    {
        var bytes = new byte[(executed.Length + 7) / 8];
        executed.CopyTo(bytes, 0);
        var path = Path.Combine(runFolder, FileName);
        await File.WriteAllLinesAsync($"{path}.tmp", [table.Digest, Convert.ToBase64String(bytes)], cancellationToken);
        File.Move($"{path}.tmp", path, overwrite: true);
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

    private static async Task<BitArray> CollectAsync(ICluster cluster, PointTable table, CancellationToken stop)
    {
        var executed = new BitArray(table.Points.Length);
        foreach (var node in cluster.Nodes)
            executed.Or(await node.Points!.ReadExecutedAsync(stop));
        return executed;
    }
}
