namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>What stands between the nodes and their key service. The suite's own calls do not pass it.</summary>
public interface IKeyServiceGate
{
    /// <summary>Setting it resets <see cref="Affected"/>.</summary>
    KeyServiceState State { get; set; }

    /// <summary>How many requests have met the present state.</summary>
    long Affected { get; }
}
