using System.Text;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Measures, without any key, whether an encrypted row's size confirms a guess at a secret in it.</summary>
/// <remarks>
/// All values are equally long, and hold the same guess. In half of them the secret equals it. The size depends on the
/// secret only if each of those rows is smaller than each of the others, which random padding would hardly bring about.
/// </remarks>
internal static class RowSizeProbe
{
    private const int Copies = 8;
    private const string Guess = "7k3q9x1m5v8b2n6c4z0hjwdfrtygpsla", OtherSecret = "e5u2o8i4a7l1s9p3g6y0trfdwjhzcnbv";

    /// <summary>elastickv begins to compress once all members pass a check, which it tries every 5 s.</summary>
    private static readonly TimeSpan CompressionTimeout = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2), WriteTimeout = TimeSpan.FromSeconds(20);

    /// <exception cref="ClusterException">A write fails.</exception>
    public static async Task<Measurement> MeasureAsync(ScriptedCluster cluster, CancellationToken stop)
    {
        var (node, began) = (cluster.Leader, TimeProvider.System.GetTimestamp());
        for (var round = 0; ; round++)
        {
            var isLast = TimeProvider.System.GetElapsedTime(began) > CompressionTimeout;
            var (right, wrong) = (ListKeys(round, 'r'), ListKeys(round, 'w'));
            RespCommand[] writes =
                [.. right.Select(key => Set(key, Guess)), .. wrong.Select(key => Set(key, OtherSecret))];
            var replies = await node.SendAsync(writes, WriteTimeout, stop);
            if ((replies is [] ? "no answer" : replies.FirstOrDefault(reply => reply.IsError)?.Text) is { } error)
                throw new ClusterException($"SET fails: {error}");

            // The store may write its log late.
            await Task.Delay(Pause, TimeProvider.System, stop);
            var sizes = ReadSizes(await DiskCopies.CopyAsync(node.Node, new(node.Id, "sizes", []), stop));
            var found = new Measurement(MeasurementKind.RowSizes);
            found = right.Concat(wrong).All(sizes.ContainsKey)
                ? found with { Low = right.Max(key => sizes[key]), High = wrong.Min(key => sizes[key]) }
                : found with { Unsupported = "the encrypted rows were not found" };
            if (found.Excess > 0 || isLast)
                return found;
        }
    }

    private static string[] ListKeys(int round, char side) =>
        [.. Enumerable.Range(0, Copies).Select(copy => $"size-{round}-{side}{copy}")];

    private static RespCommand Set(string key, string secret) => RespCommand.Of(
        "SET", key, $$"""{"token":"{{secret}}","x":"QZJXKVBWYFGMPLCDHU","note":"token":"{{Guess}}#qzjxkvbwyf"}""");

    private static Dictionary<string, int> ReadSizes(DiskImage disk)
    {
        var sizes = new Dictionary<string, int>(StringComparer.Ordinal);
        var states = ReplicaStates.Of(RenamedFiles.Recognize(disk), new AuditNotes());
        foreach (var row in states.SelectMany(state => state.Read()).Where(row => row.Kind == RowKind.Version))
        {
            if (row.Header.IsSealed && StringValue.TryKey(row.UserKey.Span, out var key))
                sizes[Encoding.Latin1.GetString(key)] = row.Value.Length;
        }

        return sizes;
    }
}
