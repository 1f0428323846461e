using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>The immutable state of a supervised node. Each method returns the state after one event.</summary>
/// <param name="RaftId">Its id in the Raft group, which is its own unless it has joined under another.</param>
internal sealed record NodeStatus(string RaftId)
{
    public Supervision Supervision { get; private init; }

    public SidecarCondition Sidecar { get; private init; }

    /// <summary>The modification made to the sidecar; null if there is none or it was repaired.</summary>
    public Tampering? Tampering { get; private init; }

    public Membership Membership { get; private init; }

    public Health Health { get; private init; }

    /// <summary>Whether the last attempt to recover the node as a running voter failed.</summary>
    public bool IsMissing { get; private init; }

    /// <summary>
    /// Marks the node as stopped by a fault. Leaves the state <c>ExitExpected</c> unchanged, so that the exit is
    /// recorded as expected.
    /// </summary>
    public NodeStatus TakeDown() =>
        Supervision == Supervision.ExitExpected ? this : this with { Supervision = Supervision.TakenDown };

    public NodeStatus ExpectExit() => this with { Supervision = Supervision.ExitExpected };

    public NodeStatus Watch() => this with { Supervision = Supervision.Watched };

    public NodeStatus Tamper(Tampering tampering) => this with { Sidecar = SidecarCondition.Tampered, Tampering = tampering };

    public NodeStatus TestSidecar() => this with { Sidecar = SidecarCondition.Tested };

    public NodeStatus RepairSidecar() => this with { Sidecar = SidecarCondition.Intact, Tampering = null };

    public NodeStatus Start() => this with { Health = Health.Healthy };

    /// <summary>Lowers the node's health after a refused start, unless a fault justified the refusal.</summary>
    public NodeStatus Refuse() => Tampering is not null || Supervision == Supervision.ExitExpected
        ? this
        : this with { Health = Health == Health.Healthy ? Health.RefusedOnce : Health.Lost };

    public NodeStatus GiveUp() => this with { Health = Health.Lost, IsMissing = true };

    /// <summary>Marks the node as removed from the group and wiped.</summary>
    /// <param name="nextId">The id under which it will join.</param>
    /// <param name="hadKeys">Whether there was a sidecar on that disk.</param>
    public NodeStatus Remove(string nextId, bool hadKeys) => this with
    {
        RaftId = nextId,
        Membership = Membership.Joining,
        Sidecar = hadKeys || Sidecar != SidecarCondition.Intact ? SidecarCondition.Wiped : SidecarCondition.Intact,
        Tampering = null,
    };

    /// <summary>Assigns a new Raft id, which has no earlier epochs to restore.</summary>
    public NodeStatus Rename(string id) => this with { RaftId = id, Sidecar = SidecarCondition.Intact };

    public NodeStatus MissKeys() => this with { Membership = Membership.Keyless };

    public NodeStatus Promote() => this with { Membership = Membership.Voter };

    public NodeStatus EndRecovery(bool isBack) => this with { IsMissing = !isBack };
}
