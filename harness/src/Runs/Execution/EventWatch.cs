using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Waits for log growth, leaders and log lines. Unlike fixed delays, these triggers adapt to a busy machine.
/// </summary>
internal sealed class EventWatch(ICluster cluster, IClusterControl control, TimeProvider time)
{
    private const int TailLines = 200;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Waits until the log has grown by <paramref name="count"/> committed entries.</summary>
    public async Task ForEntriesAsync(int count, CancellationToken cancellationToken)
    {
        if (count == 0)
            return;
        var before = await CommittedAsync(cancellationToken);
        await UntilAsync(CommittedAsync, committed => committed >= before + (ulong)count, cancellationToken);
    }

    /// <summary>Waits until any node logs a new line that contains <paramref name="text"/>.</summary>
    public async Task ForLineAsync(string text, CancellationToken cancellationToken)
    {
        var known = await LinesAsync(text, cancellationToken);
        await UntilAsync(stop => LinesAsync(text, stop), lines => !lines.IsSubsetOf(known), cancellationToken);
    }

    /// <summary>The last entry that any node knows to be committed; waits for one that answers.</summary>
    private async Task<ulong> CommittedAsync(CancellationToken cancellationToken)
    {
        var answers = await UntilAsync(
            stop => Task.WhenAll(cluster.Nodes.Where(node => node.State == NodeState.Running).Select(node => FindCommitIndexAsync(node, stop))),
            all => all.Max() is not null,
            cancellationToken);
        return answers.Max()!.Value;
    }

    private Task<T> UntilAsync<T>(Func<CancellationToken, Task<T>> ask, Func<T, bool> willDo, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(ask, willDo, PollInterval, Timeout.InfiniteTimeSpan, time, cancellationToken);

    /// <summary>Returns a node's commit index, or null if it does not respond.</summary>
    private async Task<ulong?> FindCommitIndexAsync(INode node, CancellationToken cancellationToken) =>
        (await control.FindPositionAsync(node, RequestTimeout, cancellationToken))?.Committed;

    private async Task<HashSet<string>> LinesAsync(string text, CancellationToken cancellationToken)
    {
        var tails = await Task.WhenAll(cluster.Nodes.Select(node => node.ReadLogTailAsync(TailLines, cancellationToken)));
        return tails.SelectMany((lines, node) => lines.Where(line => line.Contains(text, StringComparison.Ordinal)).Select(line => $"{node} {line}")).ToHashSet(StringComparer.Ordinal);
    }
}
