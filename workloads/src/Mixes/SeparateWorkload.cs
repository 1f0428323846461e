using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>A workload over another protocol than Redis: a process has a client for it besides its connection.</summary>
public abstract class SeparateWorkload : MixedWorkload
{
    /// <summary>How long a node may take to make what the workload needs, and how long to wait before it is asked again.</summary>
    protected static readonly TimeSpan PrepareLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PreparePause = TimeSpan.FromMilliseconds(100);
    private const int Attempts = 10;

    /// <summary>The node's answer that it lacks the protocol; null if it gave no such answer.</summary>
    internal virtual Task<string?> FindUnsupportedAsync(INode node, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);

    /// <summary>Makes what the workload needs on a node that serves. The mix calls it again until its setup times out.</summary>
    /// <returns>The error, which does not show that the node lacks the protocol; null on success.</returns>
    public abstract Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken);

    /// <summary>A client of one process. It connects when it is first used.</summary>
    /// <param name="node">The node.</param>
    /// <param name="limit">How long it waits for an answer.</param>
    public abstract IClient Open(INode node, TimeSpan limit);

    /// <summary>Prepares until it succeeds, a few times.</summary>
    /// <param name="prepare">One attempt: null, or what went wrong.</param>
    /// <param name="cancellationToken">Ends it.</param>
    protected static Task<string?> RepeatAsync(Func<Task<string?>> prepare, CancellationToken cancellationToken)
    {
        var asked = 0;
        return Repeat.UntilAsync(_ => prepare(), error => error is null || ++asked == Attempts, PreparePause, Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
    }
}
