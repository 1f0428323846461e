using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Starts nodes, and brings back those that refuse because of their sidecar, as an operator would. Every start and every refusal is put on record.
/// </summary>
/// <param name="cluster">The nodes.</param>
/// <param name="control">Changes who belongs to the group.</param>
/// <param name="timeline">Takes starts and refusals.</param>
/// <param name="time">The run's clock.</param>
/// <param name="lost">Called once nothing brings the majority back: nothing more can happen to such a cluster.</param>
public sealed class NodeKeeper(ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time, Action? lost = null) : INodeKeeper
{
    /// <summary>How long a start may take before the node counts as silent, which leaves a doubt: a container on a very busy machine takes half a minute.</summary>
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(60);

    /// <summary>How long a group may take to let a node go that never comes back; it may have lost too many to do so.</summary>
    private static readonly TimeSpan ReplaceLimit = TimeSpan.FromSeconds(15);

    /// <summary>The same where too few run to agree on it, unless another one is just coming back.</summary>
    private static readonly TimeSpan ReplaceLimitOfFew = TimeSpan.FromSeconds(2);
    private const int LeastToReplace = 3;

    private readonly GroupMembership _group = new(control, time);

    private readonly SidecarRepair _sidecars = new(cluster, timeline, time);

    private readonly LostNodes _lost = new(cluster.Nodes.Count, lost);

    /// <summary>The nodes that were removed from the group and have no vote again yet, and whether they lack the sidecar that a former writer needs.</summary>
    private readonly ConcurrentDictionary<string, bool> _replaced = new(StringComparer.Ordinal);

    /// <summary>The ids under which nodes belong to the group, where it is not their own.</summary>
    private readonly ConcurrentDictionary<string, string> _names = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Tampering> _tampered = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Turn> _turns = new(StringComparer.Ordinal);

    private readonly ConcurrentDictionary<string, byte> _excused = new(StringComparer.Ordinal);

    /// <summary>The exits that were answers to a start, or excused; every other unrequested exit is a death.</summary>
    private readonly ConcurrentDictionary<NodeExit, byte> _refusals = new(ReferenceEqualityComparer.Instance);

    /// <summary>By node, the exit behind which a fault wants it stopped.</summary>
    private readonly ConcurrentDictionary<string, NodeExit?> _takenDown = new(StringComparer.Ordinal);

    public async Task TakeDownAsync(INode node, TimeSpan? grace, CancellationToken cancellationToken)
    {
        using var turn = await TurnOf(node).TakeAsync(cancellationToken);
        await (grace is null ? node.KillAsync(cancellationToken) : node.StopAsync(grace.Value, cancellationToken));
        _takenDown[node.Id] = node.LastExit;
    }

    public async Task TamperAsync(INode node, Tampering tampering, byte[]? content, CancellationToken cancellationToken)
    {
        _tampered[node.Id] = tampering;
        timeline.Record(RunEventKind.Tampered, tampering.Reason, [node.Id], tampering.Detail);
        Note(RunNote.SidecarLost, node, tampering.Original);
        await node.WriteSidecarAsync(content, cancellationToken);
        if (tampering.Mode is { } mode)
            await node.SetSidecarModeAsync(mode, cancellationToken);
    }

    public async Task TryStartAsync(INode node, string reason, string detail, StartChange change, CancellationToken cancellationToken)
    {
        using var turn = await TurnOf(node).TakeAsync(cancellationToken);
        timeline.Record(RunEventKind.Tampered, reason, [node.Id], detail);
        var sidecar = await node.ReadSidecarAsync(cancellationToken);
        var start = await node.TryStartAsync(change, StartLimit, cancellationToken);
        Record(node, reason, start);
        if (!start.Ready)
            await CompareAsync(node, sidecar, cancellationToken);
    }

    public void NothingToTamper(INode node, string fault, string reason) =>
        timeline.Record(RunEventKind.Note, RunNote.FaultWithoutEffect, [node.Id], $"{node.Id} {fault}: {reason}");

    /// <summary>Whether an exit was the answer to a start and is already on record.</summary>
    public bool IsOnRecord(NodeExit exit) => _refusals.ContainsKey(exit);

    public void Excuse(INode node) => _excused[node.Id] = 0;

    /// <summary>Whether the node may end by itself now. To be asked before <see cref="IsOnRecord"/>: the exit of a node is on record before it is no longer excused.</summary>
    public bool IsExcused(INode node) => _excused.ContainsKey(node.Id);

    public async Task<bool> StartExcusedAsync(INode node, string reason, CancellationToken cancellationToken)
    {
        using var turn = await TurnOf(node).TakeAsync(cancellationToken);
        Excuse(node);
        return await StartAsync(node, reason, cancellationToken);
    }

    /// <summary>Whether the node is being started or brought back now.</summary>
    public bool IsAtWork(INode node) => TurnOf(node).IsTaken;

    /// <summary>Whether a node was removed from the group and could not be made a voter again.</summary>
    public bool IsOutside(INode node) => _replaced.ContainsKey(node.Id);

    /// <summary>Notes that a node ends by itself whenever it was started.</summary>
    public void GiveUp(INode node) => _lost.Add(node.Id);

    public async Task<bool> BringBackAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var turn = await TurnOf(node).TakeAsync(cancellationToken);
        return await RejoinAsync(node, limit, cancellationToken);
    }

    /// <summary>Brings back a node that has ended by itself, unless a fault has taken it down since.</summary>
    public async Task ReviveAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var turn = await TurnOf(node).TakeAsync(cancellationToken);
        if (!ReferenceEquals(node.LastExit, _takenDown.GetValueOrDefault(node.Id)))
            await RejoinAsync(node, limit, cancellationToken);
    }

    public async Task<bool> ReplaceAsync(INode node, bool asLearner, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var turn = await TurnOf(node).TakeAsync(cancellationToken);
        EndExcuse(node);
        return await RemoveAsync(node, limit, cancellationToken)
            && await RunAsync(node, limit, cancellationToken)
            && Tell(node, asLearner ? "added as a learner" : "added as a voter", await _group.AddAsync(node.Id, asLearner, limit, cancellationToken));
    }

    public async Task<bool> ReplaceByAnotherAsync(INode node, string id, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var turn = await TurnOf(node).TakeAsync(cancellationToken);
        EndExcuse(node);
        if (!await RemoveAsync(node, limit, cancellationToken))
            return false;
        (_names[node.Id], _replaced[node.Id]) = (id, false);
        _group.Rename(node.Id, id);
        await node.ChangeStartAsync(new StartChange { Joins = true, Id = id }, cancellationToken);
        return await StartAsync(node, StartReason.Newcomer, cancellationToken)
            && Tell(node, $"a voter as {id}", await _group.MakeVoterAsync(id, limit, cancellationToken));
    }

    public async Task<bool> TakeOutAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var turn = await TurnOf(node).TakeAsync(cancellationToken);
        EndExcuse(node);
        return await RemoveAsync(node, limit, cancellationToken);
    }

    private async Task<bool> RejoinAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        EndExcuse(node);
        return await RunOrReplaceAsync(node, limit, cancellationToken) && await GiveVoteAsync(node, limit, cancellationToken);
    }

    /// <summary>An exit that was excused goes on record as such.</summary>
    private void EndExcuse(INode node)
    {
        if (IsExcused(node) && node.LastExit is { Requested: false } exit && _refusals.TryAdd(exit, 0))
            timeline.Record(RunEventKind.NodeExit, ExitReason.Excused, [node.Id], ExitWatch.Describe(exit));
        _excused.TryRemove(node.Id, out _);
    }

    private async Task<bool> RemoveAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (!Tell(node, "removed", await _group.RemoveAsync(NameOf(node), limit, () => _lost.AreMajority, cancellationToken)))
            return false;
        await NoteSidecarAsync(node, cancellationToken);
        _names.TryRemove(node.Id, out _);
        var hadKeys = _tampered.TryRemove(node.Id, out _) || await node.ReadSidecarAsync(cancellationToken) is not null;
        _replaced.AddOrUpdate(node.Id, hadKeys, (_, lacked) => lacked || hadKeys);
        await node.KillAsync(cancellationToken);
        await node.WipeAsync(cancellationToken);
        await node.ChangeStartAsync(new StartChange { Joins = true }, cancellationToken);
        return true;
    }

    /// <summary>
    /// A node that refuses twice although nothing is wrong with it never comes back: that is a finding, and so that there can be others, it is replaced where the others can agree on it.
    /// Where they cannot, since most of them refuse as well, nobody is started once more.
    /// </summary>
    private async Task<bool> RunOrReplaceAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (node.State == NodeState.Stopped && _lost.AreMajority && _lost.Contains(node.Id))
            return false;
        if (await RunAsync(node, limit, cancellationToken))
            return true;
        if (node.State != NodeState.Stopped || _tampered.ContainsKey(node.Id))
            return false;
        if (await RunAsync(node, limit, cancellationToken))
            return true;
        if (_lost.AreMajority || cluster.Nodes.Count < LeastToReplace)
            return false;
        timeline.Record(RunEventKind.Note, "given-up", [node.Id], "it refuses to start although nothing is wrong with it, and is replaced");
        var patience = cluster.Nodes.Count(other => other.State == NodeState.Running) > cluster.Nodes.Count / 2 ? ReplaceLimit : ReplaceLimitOfFew;
        return await RemoveAsync(node, limit < patience ? limit : patience, cancellationToken) && await RunAsync(node, limit, cancellationToken);
    }

    /// <summary>Starts the node if it is stopped, and rebuilds what was tampered with.</summary>
    private async Task<bool> RunAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (node.State != NodeState.Stopped)
            return true;
        if (_replaced.TryGetValue(node.Id, out var lacksKeys))
            return await RunAnewAsync(node, lacksKeys, limit, cancellationToken);
        var reason = _tampered.TryGetValue(node.Id, out var tampering) ? tampering.Reason : StartReason.Restart;
        var sidecar = await node.ReadSidecarAsync(cancellationToken);
        if (await StartAsync(node, reason, cancellationToken))
        {
            _tampered.TryRemove(node.Id, out _);
            return true;
        }

        if (tampering is not null && node.State == NodeState.Stopped)
            await CompareAsync(node, sidecar, cancellationToken);

        return tampering is not null
            && await PutRightAsync(node, tampering, limit, cancellationToken)
            && await StartAsync(node, StartReason.RebuiltSidecar, cancellationToken);
    }

    private async Task<bool> PutRightAsync(INode node, Tampering tampering, TimeSpan limit, CancellationToken cancellationToken)
    {
        var others = cluster.Nodes.Count(other => other.Id != node.Id && !_replaced.ContainsKey(other.Id));
        if (!await _sidecars.PutRightAsync(node, others, tampering, limit, cancellationToken))
            return false;
        _tampered.TryRemove(node.Id, out _);
        Note(RunNote.SidecarRebuilt, node, await node.ReadSidecarAsync(cancellationToken));
        return true;
    }

    /// <summary>Starts a node with an empty disk. One that was a writer before must not use its nonces again (spec §5.6): the leader knows up to where it came.</summary>
    private async Task<bool> RunAnewAsync(INode node, bool lacksKeys, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (lacksKeys && cluster.Abilities.ResyncsSidecar)
        {
            if (!await _sidecars.ResyncAsync(node, limit, cancellationToken))
                return false;
            Note(RunNote.SidecarRebuilt, node, await node.ReadSidecarAsync(cancellationToken));
        }

        _replaced[node.Id] = false;
        return await StartAsync(node, StartReason.Newcomer, cancellationToken);
    }

    /// <summary>Makes a node that was replaced a full member again; nothing to do for any other.</summary>
    private async Task<bool> GiveVoteAsync(INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (!_replaced.ContainsKey(node.Id))
            return true;
        var isVoter = Tell(node, "a voter again", await _group.MakeVoterAsync(NameOf(node), limit, cancellationToken));
        if (isVoter)
            _replaced.TryRemove(node.Id, out _);
        return isVoter;
    }

    /// <summary>Puts a change of the group on record; the complaint is null if it came about.</summary>
    private bool Tell(INode node, string change, string? complaint)
    {
        timeline.Record(RunEventKind.Note, "membership", [node.Id], complaint is null ? change : $"not {change}: {complaint}");
        return complaint is null;
    }

    /// <summary>Who refuses to start must leave everything as it was (spec §10.3).</summary>
    private async Task CompareAsync(INode node, byte[]? before, CancellationToken cancellationToken)
    {
        var after = await node.ReadSidecarAsync(cancellationToken);
        if (before is null != after is null || !before.AsSpan().SequenceEqual(after))
            timeline.Record(RunEventKind.Note, RunNote.ChangedByRefusal, [node.Id]);
    }

    public async Task NoteSidecarAsync(INode node, CancellationToken cancellationToken) => Note(RunNote.SidecarLost, node, await node.ReadSidecarAsync(cancellationToken));

    private void Note(string name, INode node, byte[]? content)
    {
        if (content is not null && SidecarReader.Read(new DiskFile(SidecarReader.FileName, content.Length, () => new MemoryStream(content)), out _) is { } sidecar)
            timeline.Record(RunEventKind.Note, name, [node.Id], NotedSidecar.Describe(NameOf(node), sidecar));
    }

    /// <summary>Who it is to the group.</summary>
    private string NameOf(INode node) => _names.GetValueOrDefault(node.Id, node.Id);

    private Turn TurnOf(INode node) => _turns.GetOrAdd(node.Id, _ => new Turn());

    private async Task<bool> StartAsync(INode node, string reason, CancellationToken cancellationToken)
    {
        var start = await node.StartAsync(StartLimit, cancellationToken);
        if (start.Exit is { } exit)
            _refusals.TryAdd(exit, 0);
        Record(node, reason, start);
        if (start.Ready)
            _lost.Remove(node.Id);
        else if (start.Exit is not null && !_tampered.ContainsKey(node.Id) && !IsExcused(node))
            _lost.AddRefusal(node.Id);
        return start.Ready;
    }

    /// <summary>Puts a start on record; also for starts that somebody else made.</summary>
    internal void Record(INode node, string reason, NodeStart start)
    {
        var outcome = start switch
        {
            { Ready: true } => StartOutcome.Ready,
            { Exit: { } exit } => $"{StartOutcome.Refused}exit {exit.ExitCode}: {exit.LastLine}",
            _ => StartOutcome.Silent,
        };
        timeline.Record(RunEventKind.NodeStart, reason, [node.Id], outcome);
    }
}
