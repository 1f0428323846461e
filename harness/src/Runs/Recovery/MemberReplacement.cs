using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// The steps that replace a member: remove it, wipe it, start it with the join flags, add it as a learner, and promote
/// it once it has caught up. The caller holds the node's lock.
/// </summary>
internal sealed class MemberReplacement(
    ICluster cluster,
    IClusterControl control,
    IReadOnlyList<SupervisedNode> nodes,
    NodeStarter starter,
    SidecarRepair sidecars,
    RepairEvidence evidence,
    Timeline timeline,
    TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);

    /// <summary>How long a learner that has caught up may still be without the keys.</summary>
    private static readonly TimeSpan KeyLimit = TimeSpan.FromSeconds(5);

    /// <summary>How long a removed leader may take to step down: several of the slowest elections.</summary>
    private static readonly TimeSpan StepDownLimit = TimeSpan.FromSeconds(10);

    private readonly GroupMembership _group = new(control, () => starter.IsMajorityLost, time);
    private readonly AsyncLock _removal = new();

    /// <summary>
    /// Removes, stops and wipes a node, provided that the others have recovered. Returns whether it was removed.
    /// </summary>
    public async Task<bool> RemoveAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var removal = await _removal.TakeAsync(cancellationToken);
        if (!await WaitForOthersAsync(node, limit, cancellationToken))
        {
            var missing = string.Join(" and ", Absent(node).Select(other => other.Node.Id));
            return Record(node, MemberRole.Removed, new GroupMembership.Outcome($"{missing} must recover first"));
        }

        using var wait = timeline.Waits.Begin($"the removal of {node.Node.Id}");
        if (!Record(node, MemberRole.Removed, await _group.RemoveAsync(node.Status.RaftId, limit, cancellationToken)))
            return false;

        // It is no member any more, so these steps must not be left half done.
        await WaitForStepDownAsync(node);
        await node.Node.KillAsync(CancellationToken.None);
        await evidence.KeepDiskAsync(node);
        var sidecar = await node.Node.ReadSidecarAsync(CancellationToken.None);
        await sidecars.NoteLostAsync(node, sidecar, CancellationToken.None);
        node.Apply(status => status.Remove(node.Node.Id, hadKeys: sidecar is not null));
        await node.Node.WipeAsync(CancellationToken.None);
        (node.IsBlank, node.HasDamagedDisk) = (true, false);
        await node.Node.ChangeStartAsync(new StartChange { Joins = true }, CancellationToken.None);
        return true;
    }

    /// <summary>
    /// Starts a removed node. If the node encrypted data earlier, first tries to restore its nonce epochs to prevent
    /// nonce reuse (spec §5.6).
    /// </summary>
    public async Task<bool> StartAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (sidecars.PreparesNewcomers && node.IsBlank && await HasAnyKeysAsync(cancellationToken)
            && !await sidecars.PrepareNewcomerAsync(node, limit, cancellationToken))
        {
            return false;
        }

        node.IsBlank = false;
        if (node.Status.Sidecar == SidecarCondition.Wiped)
        {
            if (cluster.Abilities.ResyncsSidecar && !await sidecars.ResyncAsync(node.Node, limit, cancellationToken))
                return false;
            await sidecars.NoteRebuiltAsync(node, cancellationToken);
            node.Apply(status => status.RepairSidecar());
        }

        return await starter.StartAsync(node, StartReason.Newcomer, cancellationToken);
    }

    /// <summary>
    /// Adds a running node to the group. It joins directly as a voter only if it already has the keys.
    /// </summary>
    public async Task<bool> AddAsync(SupervisedNode node, bool asLearner, TimeSpan limit, CancellationToken cancellationToken)
    {
        var role = asLearner || !await HasKeysAsync(node.Node, cancellationToken) ? MemberRole.Learner : MemberRole.Voter;
        if (!Record(node, role, await AddAsync(node, role, limit, cancellationToken)))
            return false;
        if (role == MemberRole.Learner)
            return asLearner || await PromoteAsync(node, limit, cancellationToken);
        node.Apply(status => status.Promote());
        await WaitForLogAsync(node.Node, limit, cancellationToken);
        return true;
    }

    /// <summary>Completes a joining node's remaining steps to become a voter. Returns whether it is one.</summary>
    public async Task<bool> PromoteAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (node.Status.Membership != Membership.Joining)
            return node.Status.Membership == Membership.Voter;
        var outcome = await AddAsync(node, MemberRole.Learner, limit, cancellationToken);
        using var wait = timeline.Waits.Begin($"{node.Node.Id} to catch up and be promoted");
        if (outcome.IsDone)
        {
            outcome = await WaitForKeysAsync(node, limit, cancellationToken)
                ? await _group.PromoteAsync(node.Status.RaftId, limit, cancellationToken)
                : new GroupMembership.Outcome("it has not received the cluster's keys");
        }

        if (outcome.IsDone)
            node.Apply(status => status.Promote());
        return Record(node, MemberRole.Voter, outcome);
    }

    public async Task<bool> HasAnyKeysAsync(CancellationToken cancellationToken) =>
        (await Task.WhenAll(cluster.Nodes.Select(node => HasKeysAsync(node, cancellationToken)))).Contains(true);

    private static async Task<bool> HasKeysAsync(INode node, CancellationToken cancellationToken) =>
        SidecarContent.Parse(await node.ReadSidecarAsync(cancellationToken)) is { ActiveStorage: not 0 };

    private async Task<GroupMembership.Outcome> AddAsync(
        SupervisedNode node,
        MemberRole role,
        TimeSpan limit,
        CancellationToken cancellationToken)
    {
        using var wait = timeline.Waits.Begin($"the leader to add {node.Node.Id}");
        return await _group.AddAsync(node.Node, node.Status.RaftId, role == MemberRole.Learner, limit, cancellationToken);
    }

    /// <summary>
    /// Waits until a new member has caught up to the leader's snapshot; until then it need not serve clients. Ignores a
    /// timeout, leaving the checkers to report it.
    /// </summary>
    private async Task WaitForLogAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var wait = timeline.Waits.Begin($"{node.Id} to catch up");
        await Repeat.UntilAsync(HasCaughtUpAsync, Pause, limit, time, cancellationToken);

        async Task<bool> HasCaughtUpAsync(CancellationToken stop) => node.State == NodeState.Stopped
            || (await control.FindLeaderAsync(RequestTimeout, stop) is { } leader
                && await control.FindPositionAsync(leader, RequestTimeout, stop) is { } ahead
                && await control.FindPositionAsync(node, RequestTimeout, stop) is { Applied: > 0 } own
                && own.Applied >= ahead.Snapshot);
    }

    /// <summary>
    /// Waits for a removed leader to step down, and records if it does not. Killing it at once would hide that it
    /// blocks elections.
    /// </summary>
    private async Task WaitForStepDownAsync(SupervisedNode node)
    {
        if (await Repeat.UntilAsync(HasSteppedDownAsync, Pause, StepDownLimit, time, CancellationToken.None))
            return;
        var seen = new RemovedMemberLeads(StepDownLimit.TotalSeconds);
        timeline.RecordData(RunEventKind.Note, "step-down", [node.Node.Id], seen);

        async Task<bool> HasSteppedDownAsync(CancellationToken stop)
        {
            try
            {
                return node.Node.State != NodeState.Running
                    || !(await control.GetPositionAsync(node.Node, RequestTimeout, stop)).Leads
                    || (await control.GetMembersAsync(node.Node, RequestTimeout, stop)).Any(one => one.Id == node.Status.RaftId);
            }
            catch (GrpcException)
            {
                return true;
            }
        }
    }

    private IEnumerable<SupervisedNode> Absent(SupervisedNode node) =>
        nodes.Where(other => other != node && (!other.IsBack || other.IsStarting));

    /// <summary>
    /// Waits until all other nodes have recovered. A majority suffices if the node to remove is already lost.
    /// </summary>
    private async Task<bool> WaitForOthersAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var wait = timeline.Waits.Begin($"the other nodes to recover before {node.Node.Id} is removed");
        await Repeat.UntilAsync(
            _ => Task.FromResult(CanRemove() || Absent(node).Any(other => other.Status.IsMissing)), Pause, limit, time, cancellationToken);
        return CanRemove();

        bool CanRemove() => node.Status.Health == Health.Lost
            ? nodes.Count - 1 - Absent(node).Count() > nodes.Count / 2
            : !Absent(node).Any();
    }

    /// <summary>
    /// Waits until a learner has the cluster's keys, if any, and returns whether it does. Raft status does not show
    /// this, and a leader without keys would halt all other nodes.
    /// </summary>
    private async Task<bool> WaitForKeysAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var (target, applied, caughtUp) = ((ulong?)null, 0UL, (long?)null);
        var hasKeys = await Repeat.UntilAsync(LookAsync, answer => answer is not null, Pause, limit, time, cancellationToken);
        if (hasKeys == false && node.Node.State == NodeState.Running)
        {
            node.Apply(status => status.MissKeys());
            timeline.RecordData(
                RunEventKind.Note,
                JoinedWithoutKeys.Note,
                [node.Node.Id],
                new JoinedWithoutKeys(node.Status.RaftId, applied));
        }

        return hasKeys == true;

        async Task<bool?> LookAsync(CancellationToken stop)
        {
            if (node.Node.State == NodeState.Stopped)
                return false;
            if (await control.FindLeaderAsync(RequestTimeout, stop) is not { } leader)
                return null;

            // Check the oldest key, since a newcomer can learn later ones from the log alone.
            var leaders = SidecarContent.Parse(await leader.ReadSidecarAsync(stop));
            var own = SidecarContent.Parse(await node.Node.ReadSidecarAsync(stop));
            if (leaders is not { Keys.Count: > 0 } || own?.Keys.ContainsKey(leaders.Keys.Keys.First()) == true)
                return true;
            target ??= (await control.FindPositionAsync(leader, RequestTimeout, stop))?.Committed;
            applied = (await control.FindPositionAsync(node.Node, RequestTimeout, stop))?.Applied ?? applied;
            if (applied >= target)
                caughtUp ??= time.GetTimestamp();
            return caughtUp is { } since && time.GetElapsedTime(since) >= KeyLimit ? false : null;
        }
    }

    private bool Record(SupervisedNode node, MemberRole role, GroupMembership.Outcome outcome)
    {
        var changed = new MembershipChanged(node.Status.RaftId, role, outcome.Failure);
        timeline.RecordData(RunEventKind.Note, MembershipChanged.Note, [node.Node.Id], changed);
        return outcome.IsDone;
    }
}
