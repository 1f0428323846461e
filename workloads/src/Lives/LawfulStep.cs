using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The actions of <see cref="LawfulSteps"/>. The follower is the last node.</summary>
internal static class LawfulStep
{
    /// <summary>Takes a start, and then reads every value from each node that can lead.</summary>
    public sealed record Recover(ClusterStep Inner) : ClusterStep.Hindered(Inner);

    /// <summary>Lets each voter lead in turn, take two writes and serve every value.</summary>
    public sealed record LeadEach : ClusterStep;

    /// <summary>Stops the nodes with SIGTERM and starts them again, all at once or one after another.</summary>
    public sealed record Terminate(bool IsRolling, bool Rotates) : ClusterStep;

    /// <summary>Rotates both keys again and again, and writes under each.</summary>
    public sealed record RotateOften(int Times) : ClusterStep;

    /// <summary>Gives the key of the key service a new version.</summary>
    public sealed record RenewKek : ClusterStep;

    /// <summary>Waits until the nodes may compress. The values of later writes compress well.</summary>
    public sealed record Compressible : ClusterStep;

    /// <summary>Takes a step in a circumstance, which ends with it. A key change is then certain to be made.</summary>
    public abstract record Amid(ClusterStep Inner) : ClusterStep;

    /// <summary>Takes a key change, or a node's own work, while the key service fails or is slow.</summary>
    public sealed record Outage(KeyServiceState State, ClusterStep Inner) : Amid(Inner);

    /// <summary>Takes a step while the follower is down.</summary>
    /// <param name="Compacts">Whether the log is compacted before the follower returns.</param>
    public sealed record Absent(ClusterStep Inner, bool Compacts) : Amid(Inner);

    /// <summary>Takes a key change while the follower gets no entries of one Raft group.</summary>
    /// <param name="Compacts">Whether it gets the other group as a snapshot meanwhile.</param>
    public sealed record Lag(int Group, ClusterStep Inner, bool Compacts) : Amid(Inner);
}
