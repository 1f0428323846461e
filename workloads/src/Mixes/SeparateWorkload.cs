using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>Base class for workloads that need their own client instead of the shared Redis connection.</summary>
internal abstract class SeparateWorkload : MixedWorkload
{
    /// <summary>The timeout of each setup request.</summary>
    protected static readonly TimeSpan PrepareLimit = TimeSpan.FromSeconds(2);

    /// <summary>Returns the node's error if it reports the protocol as unsupported, otherwise null.</summary>
    internal virtual Task<string?> FindUnsupportedAsync(INode node, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);

    /// <summary>
    /// Creates the workload's resources, such as tables. Retried until it succeeds or setup times out.
    /// </summary>
    /// <returns>The error, which does not show that the node lacks the protocol; null on success.</returns>
    public abstract Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken);

    /// <summary>Creates a client for one process, which connects on first use.</summary>
    /// <param name="limit">The request timeout.</param>
    public abstract IClient Open(INode node, TimeSpan limit);
}
