using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>The state machine of one supervised node. Each method is an event, and returns the state after it.</summary>
/// <param name="RaftId">Its id in the Raft group, which is its own unless it has joined under another.</param>
internal sealed record NodeStatus(string RaftId)
{
    public Supervision Supervision { get; private init; }

    public SidecarCondition Sidecar { get; private init; }

    /// <summary>What was done to the sidecar, until that is repaired.</summary>
    public Tampering? Tampering { get; private init; }

    public Membership Membership { get; private init; }

    public Health Health { get; private init; }

    /// <summary>Whether the last attempt to make it a running voter failed.</summary>
    public bool IsMissing { get; private init; }

    /// <summary>An expected exit stays expected, so that it is still recorded as such.</summary>
    public NodeStatus TakeDown() =>
        Supervision == Supervision.ExitExpected ? this : this with { Supervision = Supervision.TakenDown };

    public NodeStatus ExpectExit() => this with { Supervision = Supervision.ExitExpected };

    public NodeStatus Watch() => this with { Supervision = Supervision.Watched };

    public NodeStatus Tamper(Tampering tampering) => this with { Sidecar = SidecarCondition.Tampered, Tampering = tampering };

    public NodeStatus TestSidecar() => this with { Sidecar = SidecarCondition.Tested };

    public NodeStatus RepairSidecar() => this with { Sidecar = SidecarCondition.Intact, Tampering = null };

    public NodeStatus Start() => this with { Health = Health.Healthy };

    /// <summary>A refusal counts against the node only if it had no reason to refuse.</summary>
    public NodeStatus Refuse() => Tampering is not null || Supervision == Supervision.ExitExpected
        ? this
        : this with { Health = Health == Health.Healthy ? Health.RefusedOnce : Health.Lost };

    public NodeStatus GiveUp() => this with { Health = Health.Lost, IsMissing = true };

    /// <summary>It has left the group and lost its disk.</summary>
    /// <param name="nextId">The id under which it will join.</param>
    /// <param name="hadKeys">Whether there was a sidecar on that disk.</param>
    public NodeStatus Remove(string nextId, bool hadKeys) => this with
    {
        RaftId = nextId,
        Membership = Membership.Joining,
        Sidecar = hadKeys || Sidecar != SidecarCondition.Intact ? SidecarCondition.Wiped : SidecarCondition.Intact,
        Tampering = null,
    };

    /// <summary>An id that the group has never known has used no epochs.</summary>
    public NodeStatus Rename(string id) => this with { RaftId = id, Sidecar = SidecarCondition.Intact };

    public NodeStatus MissKeys() => this with { Membership = Membership.Keyless };

    public NodeStatus Promote() => this with { Membership = Membership.Voter };

    public NodeStatus EndRecovery(bool isBack) => this with { IsMissing = !isBack };
}
