using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Waits for lines of the nodes' logs. Unlike a fixed delay, that adapts to a busy machine.</summary>
internal sealed class EventWatch(ICluster cluster, TimeProvider time)
{
    private const int TailLines = 200;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);

    /// <summary>Waits until any node logs a new line that contains <paramref name="text"/>.</summary>
    public async Task ForLineAsync(string text, CancellationToken cancellationToken)
    {
        var known = await LinesAsync(text, cancellationToken);
        await Repeat.UntilAsync(
            stop => LinesAsync(text, stop), lines => !lines.IsSubsetOf(known), PollInterval, Timeout.InfiniteTimeSpan,
            time, cancellationToken);
    }

    private async Task<HashSet<string>> LinesAsync(string text, CancellationToken cancellationToken)
    {
        var tails = await Task.WhenAll(cluster.Nodes.Select(node => node.ReadLogTailAsync(TailLines, cancellationToken)));
        return tails.SelectMany((lines, node) => lines.Where(line => line.Contains(text, StringComparison.Ordinal)).Select(line => $"{node} {line}")).ToHashSet(StringComparer.Ordinal);
    }
}
