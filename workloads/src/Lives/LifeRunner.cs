using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Runs lifecycle tests on real clusters, resuming from saved node files to skip shared steps.</summary>
/// <remarks>
/// The folders are copied after every step. A life continues from the copy before its last start, and repeats only the
/// steps from there. A copy holds its cluster's addresses and wrapped keys, so runners cannot share copies.
/// </remarks>
/// <param name="create">Creates a cluster with this many nodes and groups, without starting it.</param>
internal sealed class LifeRunner(Func<int, int, CancellationToken, Task<ICluster>> create, TimeProvider time)
    : ILifeRunner
{
    private const long MaxStoredBytes = 6 << 20;
    private const int MaxStoredStates = 400;

    /// <summary>
    /// The timeouts for a healthy node and a damaged one. The latter is shorter, since the node may never recover.
    /// </summary>
    private static readonly TimeSpan UsualTimeout = TimeSpan.FromSeconds(10), DamagedTimeout = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, LifeContext> _origins = new(StringComparer.Ordinal);
    private readonly List<ICluster> _clusters = [];

    /// <summary>A cache of cluster states, keyed by step sequence, least recently used first.</summary>
    private readonly OrderedDictionary<string, (LifeState State, long Bytes)> _stored = new(StringComparer.Ordinal);

    private LifeContext? _running;

    /// <summary>Configures snapshots as the <c>snapshot</c> step of a lifecycle test requires.</summary>
    public static NodeTuning Tune(NodeTuning tuning, int groups) =>
        tuning with { Groups = groups, SnapshotCount = LifeCalls.SnapshotCount, CatchUpEntries = 1 };

    public Task<LifeOutcome> RunAsync(Life life, bool isReplay, CancellationToken stop) =>
        new Deadline($"the life \"{life}\"", Deadline.StepLimit)
        {
            Time = time,
            FindAwaited = () => $"the step \"{_running?.State.Life?.Step.Name ?? life.World}\"",
        }.RunAsync(end => TakeStepsAsync(life, isReplay, end), stop);

    public async Task StopAsync(CancellationToken stop)
    {
        await Task.WhenAll((_running?.Nodes ?? []).Select(node => node.ResetAsync(stop)));

        // Each Raft log takes 64 MB or more of the temporary folder, and every start restores its own copy.
        foreach (var node in _running?.Cluster.Nodes.OfType<ProcessNode>() ?? [])
            await node.RestoreAsync(new DiskImage(node.Id, "empty", []), stop);
        _running = null;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var cluster in _clusters)
            await cluster.DisposeAsync();
    }

    private async Task<LifeOutcome> TakeStepsAsync(Life life, bool isReplay, CancellationToken stop)
    {
        var origin = await FindOriginAsync(life.World, stop);
        var state = isReplay ? origin.State : FindState(life) ?? origin.State;
        LifeObserver? observer = null;
        foreach (var next in life.ListPrefixes(after: state.Life?.Depth ?? -1))
        {
            var step = new LifeContext(origin.Cluster, origin.Nodes, time)
            {
                State = (next.Step.IsStart ? state.Prepare(next) : state) with { Parent = state, Life = next },
                Stop = stop,
                Timeout = next.Fault is null ? UsualTimeout : DamagedTimeout * (isReplay ? 2 : 1),
                Leader = next.Step.IsStart ? origin.Nodes[0] : _running!.Leader,
            };
            observer = new LifeObserver(step, await TakeAsync(step));
            Store(state = step.State);
        }

        return await observer!.ObserveAsync();
    }

    private async Task<DecodedDisk> CopyAsync(LifeContext step)
    {
        var images = step.State.Images.ToArray();

        // The leader comes last. Timers add log entries meanwhile, and the follower's copy must not be ahead.
        foreach (var (at, node) in step.Nodes.Index().Where(one => one.Item.IsInUse)
            .OrderBy(one => one.Item == step.Leader))
            images[at] = await LifeFiles.CopyAsync(node.Node, images[at], time, step.Stop);
        var (audit, disk) = step.State.Audit.Add(images);
        step.State = step.State with { Images = [.. images], Audit = audit };
        return disk;
    }

    private async Task<DecodedDisk> TakeAsync(LifeContext step)
    {
        var life = step.Life;
        if (life.Step.IsStart)
            await StopAsync(step.Stop);
        _running = step;
        if (life.Step.IsStart)
            await new LifeStarts(step).StartAsync();
        else if (step.CanServe)
            await new LifeCalls(step).TakeAsync();
        if (life.Step.Name != "write")
            await step.SettleAsync(awaitsRegistration: !life.LeavesRegistrationOpen);

        // The write after each step of a pair keeps its leader clear of U-05.
        if (life.IsWritten && step.CanServe)
        {
            await new LifeClient(step).WriteAsync();
            await step.SettleAsync(awaitsRegistration: false);
        }

        await step.EndFailedAsync();
        return await CopyAsync(step);
    }

    /// <summary>
    /// Returns the latest cached state from which a test can resume, or null if it must start from scratch.
    /// </summary>
    private LifeState? FindState(Life life)
    {
        if (_running is not null && _running.Life == life.Parent)
            return _running.State;
        for (var before = life.LastStart.Parent; before is not null; before = before.LastStart.Parent)
        {
            if (!_stored.TryGetValue($"{before}", out var found))
                continue;
            Store(found.State);
            return found.State;
        }

        return null;
    }

    private void Store(LifeState state)
    {
        var added = state.Images.SelectMany(image => image.Files)
            .Except(state.Parent!.Images.SelectMany(image => image.Files));
        _stored.Remove($"{state.Life}");
        _stored.Add($"{state.Life}", (state, added.Sum(file => file.Length)));
        while (_stored.Count > MaxStoredStates || _stored.Values.Sum(one => one.Bytes) > MaxStoredBytes)
            _stored.RemoveAt(0);
    }

    /// <summary>Gets or creates the cluster for a topology, with the node files from which its tests start.</summary>
    private async Task<LifeContext> FindOriginAsync(string world, CancellationToken stop)
    {
        if (_origins.TryGetValue(world, out var known))
            return known;
        await StopAsync(stop);
        var cluster = await create(world == Life.Pair ? 2 : 1, world == Life.Groups ? 2 : 1, stop);
        _clusters.Add(cluster);
        var empty = cluster.Nodes.Select(node => new DiskImage(node.Id, world, []));
        var origin = new LifeContext(cluster, [.. cluster.Nodes.Select(node => new LifeNode(node, time))], time)
        {
            State = new([.. empty], new([cluster.Kek, cluster.NextKek])),
            Stop = stop,
            Timeout = 4 * UsualTimeout,
        };
        if (world == Life.Pair)
        {
            _running = origin;
            await new LifeStarts(origin).FoundPairAsync();
            var problem = origin.Nodes.Select(node => node.Exit?.LastLine).Concat(origin.Outcome[LifeOutcome.Stuck]);
            if (problem.FirstOrDefault(text => text is not null) is { } reason)
                throw new ClusterException($"a leader and a learner cannot be started: {reason}");

            // A commit index reaches the log only with the next entry, and without it n1 would wait for an election.
            await origin.Leader.SendAsync([RespCommand.Of("SET", ShardLayout.ProbeKey(1), "1")], UsualTimeout, stop);
            await origin.SettleAsync(awaitsRegistration: false);
            await CopyAsync(origin);
            await StopAsync(stop);
        }

        return _origins[world] = origin;
    }
}
