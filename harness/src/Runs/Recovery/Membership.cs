namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>How a node belongs to the Raft group.</summary>
internal enum Membership
{
    Voter,

    /// <summary>It was removed and wiped, and has no vote again yet. It may be a learner.</summary>
    Joining,

    /// <summary>It has caught up as a learner without getting keys, and is never promoted.</summary>
    Keyless,
}
