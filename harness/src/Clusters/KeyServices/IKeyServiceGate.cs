namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>A fault-injecting proxy between the nodes and their key service. The suite's own calls bypass it.</summary>
internal interface IKeyServiceGate
{
    /// <summary>The simulated state of the service. Setting it resets <see cref="Affected"/>.</summary>
    KeyServiceState State { get; set; }

    /// <summary>The number of requests received since the state was last set.</summary>
    long Affected { get; }

    /// <summary>How long each request waits while the service is <see cref="KeyServiceState.Slow"/>.</summary>
    TimeSpan Delay { get; set; }

    /// <summary>
    /// Counts all requests that a node has sent, failed ones included. Only <see cref="KeyServiceKind.Transit"/> tells
    /// the nodes apart; with other services the count is 0.
    /// </summary>
    long CountCalls(string node);

    /// <summary>Gives the service's key a new version. Older versions still unwrap.</summary>
    /// <exception cref="ClusterException">The service cannot do that.</exception>
    internal Task RotateKeyAsync() => throw new ClusterException("this key service cannot rotate its key");
}
