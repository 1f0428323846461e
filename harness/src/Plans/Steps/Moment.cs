namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>A cluster event that can trigger a step.</summary>
internal enum Moment
{
    /// <summary>The cluster has lost its leader, as seen from a running node other than the former leader.</summary>
    Election,

    NewLeader,

    /// <summary>A follower that is behind the leader's compacted log hears from the leader again.</summary>
    SnapshotTransfer,

    /// <summary>A member was removed, added or promoted.</summary>
    MembershipChange,
}
