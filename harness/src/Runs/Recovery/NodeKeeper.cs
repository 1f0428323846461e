using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Workarounds;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// The node supervisor: starts nodes, repairs or replaces those that refuse to start, and records each action. Tracks
/// each node in a <see cref="NodeStatus"/>.
/// </summary>
internal sealed class NodeKeeper : INodeKeeper
{
    private const int MinNodesToReplace = 3;

    /// <summary>The timeout for removing a lost node from the Raft group, which may no longer have a quorum.</summary>
    private static readonly TimeSpan ReplaceLimit = TimeSpan.FromSeconds(15);

    /// <summary>The shorter removal timeout used when no majority is running.</summary>
    private static readonly TimeSpan ReplaceLimitWithoutQuorum = TimeSpan.FromSeconds(2);

    private readonly ICluster _cluster;
    private readonly Timeline _timeline;
    private readonly IReadOnlyList<SupervisedNode> _nodes;
    private readonly NodeStarter _starter;
    private readonly RepairEvidence _evidence;
    private readonly SidecarRepair _sidecars;
    private readonly MemberReplacement _members;

    /// <param name="lost">Called when the majority is permanently lost, or a node rejects the suite's flags.</param>
    public NodeKeeper(
        ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time, Action? lost = null,
        RunWorkarounds? workarounds = null)
    {
        workarounds ??= RunWorkarounds.None;
        _evidence = new RepairEvidence(control, timeline);
        (_cluster, _timeline) = (cluster, timeline);
        _nodes = [.. cluster.Nodes.Select(node => new SupervisedNode(node))];
        _starter = new NodeStarter(_nodes, _evidence, timeline, lost);
        _sidecars = new SidecarRepair(cluster, control, _nodes, _starter, _evidence, workarounds, timeline, time);
        _members = new MemberReplacement(cluster, control, _nodes, _starter, _sidecars, _evidence, timeline, time);
    }

    /// <inheritdoc cref="NodeStarter.Rejection"/>
    internal FlagRejection? Rejection => _starter.Rejection;

    internal PointRecovery Points => _starter.Points;

    /// <summary>Checks whether an exit of the node is currently expected.</summary>
    public bool IsExcused(INode node) => Find(node).Status.Supervision == Supervision.ExitExpected;

    /// <summary>Checks whether the supervisor is currently starting, stopping or recovering the node.</summary>
    public bool IsAtWork(INode node) => Find(node).Lock.IsTaken;

    /// <summary>Checks whether a node was removed from the group and is not yet a voter again.</summary>
    public bool IsOutside(INode node) => Find(node).Status.Membership != Membership.Voter;

    public bool IsBack(INode node) => Find(node).IsBack;

    public bool IsLost(INode node) => node.State == NodeState.Stopped && !IsAtWork(node)
        && Find(node).Status is { Health: Health.Lost, Supervision: Supervision.Watched };

    public void Excuse(INode node)
    {
        // An exit that no watch has noticed yet precedes the fault.
        Find(node).RecordExit(_timeline);
        Find(node).Apply(status => status.ExpectExit());
    }

    /// <summary>Marks a node as lost because it keeps exiting.</summary>
    public void GiveUp(INode node) => _starter.GiveUp(Find(node));

    public void NothingToTamper(INode node, string fault, string reason) =>
        _timeline.RecordData(RunEventKind.Note, RunNote.FaultWithoutEffect, [node.Id], new FaultSkipped(node.Id, fault, reason));

    public async Task NoteSidecarAsync(INode node, CancellationToken cancellationToken)
    {
        if (node.State == NodeState.Stopped)
            await _evidence.KeepDiskAsync(Find(node));
        await _sidecars.NoteLostAsync(Find(node), await node.ReadSidecarAsync(cancellationToken), cancellationToken);
    }

    public async Task TakeDownAsync(INode node, TimeSpan? grace, CancellationToken cancellationToken)
    {
        using var turn = await Find(node).Lock.TakeAsync(cancellationToken);
        await (grace is null ? node.KillAsync(cancellationToken) : node.StopAsync(grace.Value, cancellationToken));
        Find(node).RecordExit(_timeline);
        Find(node).Apply(status => status.TakeDown());
        await _evidence.KeepExitAsync(Find(node));
    }

    public async Task TamperAsync(INode node, Tampering tampering, byte[]? content, CancellationToken cancellationToken)
    {
        await _sidecars.NoteLostAsync(Find(node), tampering.Original, cancellationToken);
        Find(node).Apply(status => status.Tamper(tampering));
        _timeline.RecordData(RunEventKind.Tampered, tampering.Reason, [node.Id], new NodeTampered(tampering.Detail));
        await node.WriteSidecarAsync(content, cancellationToken);
        if (tampering.Mode is { } mode)
            await node.SetSidecarModeAsync(mode, cancellationToken);
    }

    public async Task TryStartAsync(INode node, string reason, string detail, StartChange change, CancellationToken cancellationToken)
    {
        using var turn = await Find(node).Lock.TakeAsync(cancellationToken);
        _timeline.RecordData(RunEventKind.Tampered, reason, [node.Id], new NodeTampered(detail));
        await _sidecars.TryStartAsync(node, reason, change, cancellationToken);
    }

    public async Task<bool> StartExcusedAsync(INode node, string reason, CancellationToken cancellationToken)
    {
        using var turn = await Find(node).Lock.TakeAsync(cancellationToken);
        Excuse(node);
        Find(node).HasDamagedDisk |= reason == StartReason.SpoiltDisk;
        return await _starter.StartAsync(Find(node), reason, cancellationToken);
    }

    public Task<bool> BringBackAsync(INode node, TimeSpan limit, CancellationToken cancellationToken) =>
        RecoverAsync(node, kept => RejoinAsync(kept, limit, cancellationToken), cancellationToken);

    /// <summary>Recovers a node that exited on its own, unless a fault has since taken control of it.</summary>
    public async Task ReviveAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var kept = Find(node);
        using var turn = await kept.Lock.TakeAsync(cancellationToken);
        if (kept.Status.Supervision != Supervision.Watched)
            return;
        var isBack = await RejoinAsync(kept, limit, cancellationToken);
        kept.Apply(status => status.EndRecovery(isBack));
    }

    public async Task<ImmutableArray<string>> RecoverMissingAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        var curable = Missing().Where(node => node.Status.Health != Health.Lost && !node.Lock.IsTaken);
        await Task.WhenAll(curable.Select(node => ReviveAsync(node.Node, limit, cancellationToken)).ToList());
        return [.. Missing().Select(node => node.Node.Id)];

        IEnumerable<SupervisedNode> Missing() =>
            _nodes.Where(node => node is { IsBack: false, Status: { IsMissing: true, Supervision: Supervision.Watched } });
    }

    public Task<bool> ReplaceAsync(INode node, bool asLearner, TimeSpan limit, CancellationToken cancellationToken) => RecoverAsync(
        node,
        async kept => await _members.RemoveAsync(kept, limit, cancellationToken)
            && await _members.StartAsync(kept, limit, cancellationToken)
            && await _members.AddAsync(kept, asLearner, limit, cancellationToken),
        cancellationToken);

    public Task<bool> ReplaceByAnotherAsync(INode node, string id, TimeSpan limit, CancellationToken cancellationToken) => RecoverAsync(
        node,
        async kept =>
        {
            if (!await _members.RemoveAsync(kept, limit, cancellationToken))
                return false;
            kept.Apply(status => status.Rename(id));
            await node.ChangeStartAsync(new StartChange { Joins = true, Id = id }, CancellationToken.None);
            return await _members.StartAsync(kept, limit, cancellationToken) && await _members.PromoteAsync(kept, limit, cancellationToken);
        },
        cancellationToken);

    public async Task<bool> TakeOutAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        var kept = Find(node);
        using var turn = await kept.Lock.TakeAsync(cancellationToken);
        Watch(kept);
        return await _members.RemoveAsync(kept, limit, cancellationToken);
    }

    /// <summary>Records a start performed outside the supervisor.</summary>
    internal void Record(INode node, string reason, NodeStart start)
    {
        if (start.Exit is { } exit)
            Find(node).MarkRecorded(exit);
        _starter.Record(node, reason, start);
    }

    internal SupervisedNode Find(INode node) => _nodes.First(kept => kept.Node.Id == node.Id);

    /// <summary>Resumes supervision of a node, runs a recovery under its lock, and stores the result.</summary>
    private async Task<bool> RecoverAsync(INode node, Func<SupervisedNode, Task<bool>> recover, CancellationToken cancellationToken)
    {
        var kept = Find(node);
        using var turn = await kept.Lock.TakeAsync(cancellationToken);
        Watch(kept);
        var hasWorked = await recover(kept);
        kept.Apply(status => status.EndRecovery(hasWorked || kept.IsBack));
        return hasWorked;
    }

    /// <summary>
    /// Resumes supervising a node. Records its last exit first, because resuming clears the flag that marks an exit as
    /// expected.
    /// </summary>
    private void Watch(SupervisedNode node)
    {
        node.RecordExit(_timeline);
        node.Apply(status => status.Watch());
    }

    private async Task<bool> RejoinAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken) =>
        await RunOrRepairAsync(node, limit, cancellationToken) && await _members.PromoteAsync(node, limit, cancellationToken);

    /// <summary>
    /// Starts a stopped node. Two refusals that no fault explains are a finding; the node is then repaired so that the
    /// run can continue, unless the majority is lost.
    /// </summary>
    private async Task<bool> RunOrRepairAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (node.Node.State != NodeState.Stopped)
            return true;
        if (Rejection is not null || (_starter.IsMajorityLost && node.Status.Health == Health.Lost))
            return false;
        if (await RunAsync(node, limit, cancellationToken))
            return true;
        if (Rejection is not null || node.Node.State != NodeState.Stopped || node.Status.Sidecar != SidecarCondition.Intact)
            return false;
        if (await RunAsync(node, limit, cancellationToken))
            return true;
        return !_starter.IsMajorityLost && _nodes.Count >= MinNodesToReplace && await RepairLostAsync(node, limit, cancellationToken);
    }

    private Task<bool> RunAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken) => node.Status switch
    {
        { Tampering: { } tampering } => _sidecars.TestAndRepairAsync(node, tampering, limit, cancellationToken),
        { Membership: Membership.Joining } => _members.StartAsync(node, limit, cancellationToken),
        _ => _starter.StartAsync(node, StartReason.Restart, cancellationToken),
    };

    /// <summary>
    /// Repairs a node that keeps refusing to start. Replaces the node if a new member can get the keys before joining,
    /// or needs none. Otherwise, or with several Raft groups, tries to rebuild its sidecar.
    /// </summary>
    private async Task<bool> RepairLostAsync(SupervisedNode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (node.Status.Membership == Membership.Keyless)
            return false;
        // No node can join several groups.
        if (_cluster.Groups > 1)
            return await _members.HasAnyKeysAsync(cancellationToken)
                && await _sidecars.RebuildAndStartAsync(node, limit, cancellationToken);
        if (!_cluster.Abilities.ResyncsSidecar && node.Status.Membership == Membership.Voter
            && await _members.HasAnyKeysAsync(cancellationToken))
            return await _sidecars.RebuildAndStartAsync(node, limit, cancellationToken);
        _timeline.Record(
            RunEventKind.Note,
            "given-up",
            [node.Node.Id],
            "it refuses to start although no fault is active on it, so it is being replaced");
        var most = _nodes.Count(other => other.Node.State == NodeState.Running) > _nodes.Count / 2 ? ReplaceLimit : ReplaceLimitWithoutQuorum;
        return await _members.RemoveAsync(node, limit < most ? limit : most, cancellationToken)
            && await _members.StartAsync(node, limit, cancellationToken);
    }
}
