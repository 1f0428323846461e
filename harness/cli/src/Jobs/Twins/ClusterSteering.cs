using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Places leaders and waits for replication, so that replies do not depend on timing.</summary>
internal sealed class ClusterSteering(ICluster cluster)
{
    /// <summary>How many waits in a row may time out for one group while all nodes run.</summary>
    private const int MaxTimeouts = 8;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(20), CallTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(40), RestTimeout = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan RegistrationTimeout = TimeSpan.FromSeconds(2);

    private readonly ClusterControl _control = new(cluster, TimeProvider.System);
    private readonly Lock _catching = new();
    private readonly int[] _timeouts = new int[cluster.Groups];
    private Task _current = Task.CompletedTask;
    private Task? _next;

    private IEnumerable<INode> Running => cluster.Nodes.Where(node => node.State == NodeState.Running);

    public Task<IReadOnlyList<Member>> ListMembersAsync(INode node, int group, CancellationToken stop) =>
        _control.ForGroup(group).GetMembersAsync(node, CallTimeout, stop);

    /// <exception cref="ClusterException">The node does not become the leader.</exception>
    public async Task LeadAsync(INode node, int group, CancellationToken stop)
    {
        var control = _control.ForGroup(group);
        if (!await WaitAsync(TryAsync, LeaderTimeout, stop))
            throw new ClusterException($"{node.Id} does not become the leader of group {group}");

        async Task<bool> TryAsync()
        {
            var leader = await control.FindLeaderAsync(TimeSpan.Zero, stop);
            if (leader is null || leader.Id == node.Id)
                return leader is not null;
            foreach (var member in (await ListMembersAsync(leader, group, stop)).Where(one => one.Id == node.Id))
                await control.TransferLeadershipAsync(leader, member, CallTimeout, stop);
            return false;
        }
    }

    /// <summary>Waits, up to a timeout, until each running member has a leader and has applied its log.</summary>
    /// <exception cref="ClusterException">A group keeps timing out.</exception>
    public async Task ReplicateAsync(CancellationToken stop)
    {
        foreach (var group in Enumerable.Range(1, cluster.Groups))
        {
            var control = _control.ForGroup(group);
            var (goal, awaited) = ((LogPosition?)null, Running);
            var isLate = !await WaitAsync(IsReplicatedAsync, RestTimeout, stop);

            // Until a node has been down, nothing keeps a leader from committing its whole log.
            var due = cluster.Nodes.All(node => node.LastExit is null) ? goal?.Logged : goal?.Committed;
            if (isLate)
                await ExitWatcher.EndHaltedAsync(awaited, stop, (group, due ?? 0));
            _timeouts[group - 1] = isLate && Running.Count() == cluster.Nodes.Count ? _timeouts[group - 1] + 1 : 0;
            if (_timeouts[group - 1] >= MaxTimeouts)
                throw new ClusterException($"group {group} no longer replicates its log");

            async Task<bool> IsReplicatedAsync()
            {
                if (await control.FindLeaderAsync(TimeSpan.Zero, stop) is not { } leader)
                    return !Running.Any();
                var position = goal ?? await control.GetPositionAsync(leader, CallTimeout, stop);
                var members = await ListMembersAsync(leader, group, stop);
                (goal, awaited) = (position, Running.Where(node => members.Any(one => one.Id == node.Id)));
                var all = await Task.WhenAll(awaited.Select(node => control.GetPositionAsync(node, CallTimeout, stop)));
                return all.All(one => (one.Leads || one.Follows) && one.Applied >= position.Logged);
            }
        }
    }

    /// <summary>
    /// Calls <c>ReplicateAsync</c> in batches: callers that arrive while one call runs all share the next call.
    /// </summary>
    public Task CatchUpAsync(CancellationToken stop)
    {
        lock (_catching)
            return _next ??= _current = CheckAfterAsync(_current);

        async Task CheckAfterAsync(Task earlier)
        {
            await earlier.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            lock (_catching)
                _next = null;
            await ReplicateAsync(stop);
        }
    }

    /// <summary>Waits for replication and for the nodes to register as writers under the active keys.</summary>
    public async Task SettleAsync(CancellationToken stop)
    {
        await ReplicateAsync(stop);
        if (await _control.FindLeaderAsync(TimeSpan.Zero, stop) is not { } leader)
            return;
        await Task.WhenAll(Running.Select(node => WaitAsync(() => IsRegisteredAsync(node), RegistrationTimeout, stop)));
        await ReplicateAsync(stop);

        async Task<bool> IsRegisteredAsync(INode node) =>
            !(await _control.GetCapabilityAsync(leader, CallTimeout, stop)).SidecarPresent
            || await _control.IsRegisteredAsync(leader, node, CallTimeout, stop);
    }

    /// <summary>
    /// Waits, up to a timeout, for nodes that are shutting down to exit, as one may after returning an error.
    /// Kills those that stay halted.
    /// </summary>
    public async Task AwaitExitsAsync(CancellationToken stop)
    {
        var areSettled =
            await Task.WhenAll(Running.Select(node => WaitAsync(() => IsSettledAsync(node), RestTimeout, stop)));
        if (areSettled.Contains(false))
            await ExitWatcher.EndHaltedAsync(Running, stop);

        async Task<bool> IsSettledAsync(INode node) => node.State != NodeState.Running
            || (await new RaftAdmin(node.Admin).StatusAsync(CallTimeout, stop)).State != Proto.RaftAdminState.Shutdown;
    }

    private static Task<bool> WaitAsync(Func<Task<bool>> isDone, TimeSpan timeout, CancellationToken stop)
    {
        return Repeat.UntilAsync(_ => AskAsync(), Poll, timeout, TimeProvider.System, stop);

        async Task<bool> AskAsync()
        {
            try
            {
                return await isDone();
            }
            catch (GrpcException)
            {
                return false;
            }
        }
    }
}
