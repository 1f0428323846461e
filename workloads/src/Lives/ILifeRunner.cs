using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Runs lives on one build, one at a time.</summary>
internal interface ILifeRunner : IAsyncDisposable
{
    /// <summary>
    /// Runs a life, and returns the outcome of its last step. The nodes keep running for a next step.
    /// </summary>
    /// <param name="isReplay">Whether to use no stored folder, and to wait longer for a slow node.</param>
    /// <exception cref="ClusterException">The cluster cannot be set up.</exception>
    Task<LifeOutcome> RunAsync(Life life, bool isReplay, CancellationToken stop);

    /// <summary>Kills the nodes, but keeps the stored folders.</summary>
    Task StopAsync(CancellationToken stop);
}
