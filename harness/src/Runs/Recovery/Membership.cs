namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>A supervised node's membership state in the Raft group.</summary>
internal enum Membership
{
    Voter,

    /// <summary>The node was removed and wiped, and is not yet a voter again.</summary>
    Joining,

    /// <summary>The node caught up as a learner without receiving keys, and is never promoted.</summary>
    Keyless,
}
