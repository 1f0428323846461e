namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>A fault-injecting proxy between the nodes and their key service. The suite's own calls bypass it.</summary>
internal interface IKeyServiceGate
{
    /// <summary>The simulated state of the service. Setting it resets <see cref="Affected"/>.</summary>
    KeyServiceState State { get; set; }

    /// <summary>The number of requests received since the state was last set.</summary>
    long Affected { get; }

    /// <summary>Gives the service's key a new version. Older versions still unwrap.</summary>
    /// <exception cref="ClusterException">The service cannot do that.</exception>
    internal Task RotateKeyAsync() => throw new ClusterException("this key service cannot rotate its key");
}
