using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Raft;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>Publishes the group's status from the Raft loop to other threads.</summary>
internal sealed class StatusBoard(string localId, Members members, RaftCounters counters, TimeProvider time)
{
    private volatile GroupStatus _current = new() { LocalId = localId, Role = "follower" };
    private ConfState _membership = ConfState.Empty;
    private ImmutableArray<GroupMember> _described = [];
    private ulong _describedIndex;
    private long _lastContact = time.GetTimestamp();
    private ulong _lastLeader;

    public GroupStatus Current => _current;

    /// <summary>Records the time of a message from the leader.</summary>
    public void Contact() => _lastContact = time.GetTimestamp();

    /// <param name="ceilingMs">Greatest clock ceiling applied.</param>
    public void Publish(RaftCore core, long ceilingMs, bool hasPendingChange = false)
    {
        CountLeaderChange(core.Leader);
        if (_describedIndex != members.Index || !_membership.Equals(core.ConfState))
        {
            (_membership, _describedIndex) = (core.ConfState, members.Index);
            _described = members.Describe(_membership);
        }

        var leads = core.Role == Role.Leader;
        var leader = members.Find(leads ? core.Id : core.Leader);
        _current = new GroupStatus
        {
            LocalId = localId,
            LeaderId = leader?.Id,
            LeaderAddress = leader?.Address,
            Role = leads ? "leader" : core.Role == Role.Follower ? core.IsVoter ? "follower" : "learner" : "candidate",
            Term = core.Term,
            CommitIndex = core.Commit,
            AppliedIndex = core.Applied,
            LastLogIndex = core.LastIndex,
            LastSnapshotIndex = core.Snapshot.Index,
            LastContact = time.GetElapsedTime(_lastContact),
            CeilingMs = ceilingMs,
            ConfigurationIndex = members.Index,
            HasPendingChange = hasPendingChange,
            Members = _described,
        };
    }

    /// <summary>Publishes the end of the log alone, so that no acknowledged write lies beyond it.</summary>
    public void PublishLastIndex(ulong index)
    {
        if (_current.LastLogIndex < index)
            _current = _current with { LastLogIndex = index };
    }

    /// <summary>Publishes the <c>shutdown</c> role, with no leader.</summary>
    public void Shutdown() => _current = _current with { Role = "shutdown", LeaderId = null, LeaderAddress = null };

    /// <summary>Counts a change to a different leader, ignoring leaderless periods.</summary>
    private void CountLeaderChange(ulong leader)
    {
        if (leader == 0 || leader == _lastLeader)
            return;
        _lastLeader = leader;
        counters.CountLeaderChange();
    }
}
