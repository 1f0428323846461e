namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal enum Generator
{
    /// <summary>One fault at a time around one rollout.</summary>
    Classic,

    /// <summary>Overlapping streams of a random subset of the faults, beside repeated key operations.</summary>
    Swarm,

    /// <summary>Swarm plans selected to reach the most situations not yet covered.</summary>
    Guided,
}
