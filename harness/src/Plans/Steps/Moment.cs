namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>Something that happens in a cluster, and at which a step can be aimed.</summary>
public enum Moment
{
    /// <summary>No node leads any more. It is observed at a running node other than the last leader.</summary>
    Election,

    /// <summary>A node has won an election.</summary>
    NewLeader,

    /// <summary>A follower that is behind the leader's compacted log hears from the leader again.</summary>
    SnapshotTransfer,

    /// <summary>A member was removed, added or promoted.</summary>
    MembershipChange,
}
