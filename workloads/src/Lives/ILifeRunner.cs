using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Runs lives on one build, one at a time.</summary>
internal interface ILifeRunner : IAsyncDisposable
{
    /// <summary>The nodes that run at this moment. Any thread may ask.</summary>
    int RunningNodes => 0;

    /// <summary>
    /// Runs a life and returns its last step's outcome. The nodes keep running, so that another step can
    /// follow.
    /// </summary>
    /// <exception cref="ClusterException">The cluster cannot be set up.</exception>
    Task<LifeOutcome> RunAsync(Life life, TrialKind kind, CancellationToken stop);

    /// <summary>Kills the nodes, but keeps the saved copies of their files.</summary>
    Task StopAsync(CancellationToken stop);
}
