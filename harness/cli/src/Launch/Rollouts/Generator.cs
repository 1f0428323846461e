namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>How random plans are made.</summary>
internal enum Generator
{
    /// <summary>One fault at a time around one rollout.</summary>
    Classic,

    /// <summary>Overlapping streams of a random subset of the faults, beside repeated key operations.</summary>
    Swarm,

    /// <summary>Those swarm plans that promise the most situations which are still unreached.</summary>
    Guided,
}
