using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>
/// Records the failed decryptions that the nodes count, since a reply may hide them. A count ends with its process, so
/// it is read all the time, before a planned stop, and at the end.
/// </summary>
internal sealed class DecryptionWatch(IReadOnlyList<INode> nodes, Timeline timeline, TimeProvider time)
{
    /// <summary>The pause after a reading as a multiple of its duration, which bounds the cost in containers.</summary>
    private const int PauseFactor = 50, MostIntervals = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<(string Node, string Reason), (NodeExit? After, long Count)> _recorded = [];

    public Task WatchAsync(CancellationToken stop) => Task.WhenAll(nodes.Select(node => WatchAsync(node, stop)));

    /// <summary>Reads the count of every running node that answers in time.</summary>
    public async Task ReadAsync(TimeSpan limit, CancellationToken stop)
    {
        using var timer = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, stop);
        await Task.WhenAll(nodes.Select(node => ReadAsync(node, either.Token)))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task WatchAsync(INode node, CancellationToken stop)
    {
        var took = TimeSpan.Zero;
        while (node.Meter is not null)
        {
            await Task.Delay(Interval * Math.Clamp(took * PauseFactor / Interval, 1, MostIntervals), time, stop);
            var start = time.GetTimestamp();
            await ReadAsync(node, stop);
            took = time.GetElapsedTime(start);
        }
    }

    private async Task ReadAsync(INode node, CancellationToken stop)
    {
        var after = node.LastExit;
        if (node is not { State: NodeState.Running, Meter: { } meter })
            return;
        foreach (var (reason, count) in DecryptionSigns.Count(await meter.ReadMetricsAsync(stop) ?? ""))
        {
            lock (_lock)
            {
                var known = _recorded.GetValueOrDefault((node.Id, reason));
                if (ReferenceEquals(known.After, after) && known.Count >= count)
                    continue;
                _recorded[(node.Id, reason)] = (after, count);
            }

            var failed = new DecryptionFailed(reason, count);
            timeline.RecordData(RunEventKind.Note, DecryptionFailed.Note, [node.Id], failed);
        }
    }
}
