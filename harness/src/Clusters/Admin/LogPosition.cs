namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>How far a node is in the log, by its own account.</summary>
/// <param name="Committed">The last entry that it knows to be committed.</param>
/// <param name="Applied">The last entry that it has applied.</param>
public readonly record struct LogPosition(ulong Committed, ulong Applied)
{
    /// <summary>Whether it hears of a leader: one that is cut off stands for election instead.</summary>
    public bool Follows { get; init; }

    /// <summary>Whether it claims to lead.</summary>
    public bool Leads { get; init; }

    public ulong Term { get; init; }

    /// <summary>The last entry of its log, committed or not.</summary>
    public ulong Logged { get; init; }

    /// <summary>The last entry that its newest snapshot covers, its own or a leader's; 0 for none.</summary>
    public ulong Snapshot { get; init; }
}
