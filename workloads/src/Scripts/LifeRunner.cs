using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Runs lives on real clusters, and resumes from copies of the nodes' files to skip shared steps.</summary>
/// <remarks>
/// The folders are copied after every step. A life continues from the copy before its last start, and repeats only the
/// steps from there. A copy holds its cluster's addresses and wrapped keys, so runners cannot share copies.
/// </remarks>
/// <param name="create">Creates a cluster of this size in a folder, without starting it.</param>
internal sealed class LifeRunner(Func<int, NodeTuning, string, CancellationToken, Task<ICluster>> create) : ILifeRunner
{
    private const long MaxStoredBytes = 6 << 20;
    private const int MaxStoredStates = 400;

    private readonly Dictionary<string, StepContext> _origins = new(StringComparer.Ordinal);
    private readonly List<ICluster> _clusters = [];

    /// <summary>A cache of cluster states, keyed by step sequence, least recently used first.</summary>
    private readonly OrderedDictionary<string, (LifeState State, long Bytes)> _stored = new(StringComparer.Ordinal);

    private StepContext? _running;

    /// <summary>The binary or image, for errors.</summary>
    public required string Build { get; init; }

    public required NodeTuning Tuning { get; init; }

    public required string Folder { get; init; }

    public ReflectiveClient Client { get; init; } = new();

    /// <summary>Whether every outcome comes with its logs and disks, and not only a violation or a replay.</summary>
    public bool KeepsEvidence { get; set; }

    /// <summary>The ids of the changed points. An outcome names the functions of those that its life ran.</summary>
    public ImmutableArray<int> TracedPoints { get; init; } = [];

    /// <summary>Whether the running nodes have had requests since their files were copied.</summary>
    public bool IsCopyStale { get; set; }

    public IReadOnlyList<INode> Nodes => _running?.Cluster.Nodes ?? [];

    public int RunningNodes => Nodes.Count(node => node.State != NodeState.Stopped);

    /// <summary>The nodes that should be running.</summary>
    public IReadOnlyList<INode> Watched => _running?.Table.Watched ?? [];

    public Task<LifeOutcome> RunAsync(Life life, TrialKind kind, CancellationToken stop) =>
        new Deadline($"the life \"{life}\"", Deadline.StepLimit)
        {
            FindAwaited = () => $"the step \"{_running?.State.Life?.Step.Name ?? life.World}\"",
        }.RunAsync(end => TakeStepsAsync(life, kind, end), stop);

    /// <summary>Takes the row of a table on the cluster that has run this life, and returns its reply.</summary>
    /// <exception cref="ClusterException">The step fails.</exception>
    public async Task<JsonNode?> SendAsync(Life life, ClusterStep row, CancellationToken stop)
    {
        var before = _running ?? await FindOriginAsync(life, stop);
        _running = new StepContext(before.Scripted, before.Table)
        {
            State = before.State with { Life = life },
            Stop = stop,
            Timeout = StepTimeouts.Usual,
            Reply = TableSteps.Done,
        };
        IsCopyStale = true;
        await new StepInterpreter(_running).TakeAsync(row);
        return _running.Reply;
    }

    public async Task StopAsync(CancellationToken stop)
    {
        await Task.WhenAll((_running?.Nodes ?? []).Select(node => node.ResetAsync(stop)));

        // The next start may belong to another life.
        await Task.WhenAll((_running?.Nodes ?? []).Select(node => node.TakeLogAsync(stop)));

        // Each Raft log takes 64 MB or more of the temporary folder, and every start restores its own copy.
        foreach (var node in _running?.Nodes.Where(node => node.LocalSidecar is not null) ?? [])
            await node.Node.RestoreAsync(new DiskImage(node.Id, "empty", []), stop);
        _running?.Scripted.Leader = _running.Nodes[0];
        _running = null;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var cluster in _clusters)
            await cluster.DisposeAsync();
    }

    private static async Task<DecodedDisk> CopyAsync(StepContext step, CancellationToken stop)
    {
        var nodes = step.Nodes.Select(node => node.IsInUse ? node.Node : null).ToList();
        var images = await DiskCopies.CopyAllAsync(nodes, step.Leader.Node, step.State.Images, stop);
        var audit = step.State.Audit;
        foreach (var key in step.Cluster.KeyService is null
            ? [] : images.Select(DecodedDisk.ReadSidecar).SelectMany(sidecar => sidecar?.Keys.Values ?? []))
        {
            if (Convert.ToBase64String(key.Wrapped.Span) is var text && !audit.Served.ContainsKey(text))
                audit = audit with { Served = audit.Served.Add(text, await step.Cluster.UnwrapKeyAsync(key.Wrapped)) };
        }

        (audit, var disk) = audit.Add(images);
        step.State = step.State with { Images = [.. images], Audit = audit };
        return disk;
    }

    private async Task<LifeOutcome> TakeStepsAsync(Life life, TrialKind kind, CancellationToken stop)
    {
        var (origin, isReplay) = (await FindOriginAsync(life, stop), kind is TrialKind.Replay or TrialKind.Rested);
        if (IsCopyStale && _running is not null)
            await CopyAsync(_running, stop);
        IsCopyStale = false;
        var (state, disk) = (isReplay ? origin.State : FindState(life) ?? origin.State, default(DecodedDisk));

        // Read and discard the points that earlier lives have executed.
        await TraceAsync(origin.State, origin, stop);
        foreach (var next in life.ListPrefixes(after: state.Life?.Depth ?? -1))
        {
            if (next.Step.Kills)
                await StopAsync(stop);
            _running = new StepContext(origin.Scripted, origin.Table)
            {
                State = (next.Step.Start is { } start ? state.Prepare(start, next) : state)
                    with
                { Parent = state, Life = next, Logged = [] },
                Stop = stop,
                Timeout = StepTimeouts.Choose(next, isReplay),
            };
            disk = await TakeAsync(_running, isRested: next == life && kind == TrialKind.Rested);
            await _running.TakeLogsAsync();
            var isRepelled = disk is not null && _running.Subject.IsRunning && _running.Outcome.Repels(next.Step);
            state = await TraceAsync(_running.State with { IsRepelled = isRepelled }, origin, stop);
            Store(_running.State = state);
        }

        var outcome = disk is null
            ? _running!.Outcome
            : await new LifeObserver(_running!, disk).ObserveAsync(KeepsEvidence || kind != TrialKind.First);

        // A node that crashed in an earlier step, and has been started since, is in no outcome.
        if (outcome.HasCrashed || outcome.Errors.Any(error => error.IsCrash))
            ActiveTrial.Current.Judge(Nodes.Where(node => node.State == NodeState.Stopped));
        outcome.Evidence.ChangedCode = (await TraceAsync(state, origin, stop)).ChangedCode;
        return outcome;
    }

    /// <summary>Adds the changed functions that the nodes have executed since the last call.</summary>
    private async Task<LifeState> TraceAsync(LifeState state, StepContext origin, CancellationToken stop) =>
        await ChangedCode.TakeAsync(origin.Cluster.Nodes.Select(node => node.Points), TracedPoints, stop)
            is { IsEmpty: false } functions
            ? state with { ChangedCode = functions.Union(state.ChangedCode) }
            : state;

    /// <summary>Takes a step, and returns the subject's disk after it; null if the step only changes copies.</summary>
    private static async Task<DecodedDisk?> TakeAsync(StepContext step, bool isRested)
    {
        var (life, action) = (step.Life, step.Life.Step.Action);
        if (life.IsStopped || life.Step.IsStart)
            await new StepInterpreter(step).TakeAsync(action);
        else if (step.CanServe)
        {
            var answer = await StepContext.AnswerAsync(new StepInterpreter(step).TakeAsync(action));
            step.Outcome.Add(LifeOutcome.Answer, answer);
            if (answer == StepContext.NoAnswer)
                step.Outcome.Add(LifeOutcome.Stuck, "the call gets no answer");
        }

        if (life.IsStopped)
        {
            step.Nodes.ToList().ForEach(node => node.IsDown = true);
            return null;
        }

        if (life.HasVoters)
            await new Voters(step).LeadAsync(step.Nodes[0]);
        if (!(action is ClusterStep.Idle && life.Step.Writes))
            await step.SettleAsync(awaitsRegistration: !life.LeavesRegistrationOpen);

        // The write after each step of a pair keeps its leader clear of U-05.
        if (life.IsWritten && step.CanServe)
        {
            await new LifeClient(step).WriteAsync();
            await step.SettleAsync(awaitsRegistration: false);
        }

        // After damage, a failed write may be the first sign of a halt that a timer brings.
        if (isRested || (life.Step.ComparesLeftovers && step.Outcome[LifeOutcome.Writes].Count > 0))
            await step.RunOutTimersAsync(StepContext.TimerPeriod * (isRested ? 2 : 1));
        if (life.HasVoters)
            await new Voters(step).AwaitFirstFailureAsync();
        await step.EndFailedAsync();
        step.Nodes.ToList().ForEach(node => node.IsDown = !node.IsRunning);
        return await CopyAsync(step, step.Stop);
    }

    /// <summary>
    /// Returns the latest cached state from which a life can resume, or null if it must start afresh.
    /// </summary>
    private LifeState? FindState(Life life)
    {
        if (_running is not null && _running.State.Life == life.Parent)
            return _running.State;
        for (var next = life; next.Parent is { } before; next = before)
        {
            if (!next.Step.Kills || !_stored.TryGetValue($"{before}", out var found))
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

    /// <summary>Gets or creates the cluster of a life, with the nodes' files from which it starts.</summary>
    private async Task<StepContext> FindOriginAsync(Life life, CancellationToken stop)
    {
        if (_origins.TryGetValue(life.World, out var known))
            return known;
        await StopAsync(stop);
        var ((nodes, groups), isOfTable) = (life.Size, !Life.AllWorlds.Contains(life.World));
        var tuning =
            isOfTable ? Tuning : Tuning with { SnapshotCount = Compactions.SnapshotCount, CatchUpEntries = 1 };
        var folder = isOfTable ? Folder : Path.Combine(Folder, life.World);
        tuning = tuning with { Groups = groups, SpreadsOnlyRegisters = false, NeedsLinks = life.HasVoters };
        if (life.World == Life.VaultCluster)
            tuning = tuning with { KekService = KeyServiceKind.Transit };
        var cluster = await create(nodes, tuning, folder, stop);
        _clusters.Add(cluster);
        var (scripted, empty) =
            (new ScriptedCluster(cluster), cluster.Nodes.Select(node => new DiskImage(node.Id, life.World, [])));
        var origin = new StepContext(scripted, new(scripted, this, folder))
        {
            State = new([.. empty], new([cluster.Kek, cluster.NextKek]), scripted.Keys),
            Stop = stop,
            Timeout = StepTimeouts.Long,
        };
        if (life.World == Life.Pair)
        {
            _running = origin;
            await new NodeStarts(origin).FoundPairAsync();
            var problem = origin.Nodes.Select(node => node.Exit?.LastLine).Concat(origin.Outcome[LifeOutcome.Stuck]);
            if (problem.FirstOrDefault(text => text is not null) is { } reason)
                throw new ClusterException($"a leader and a learner cannot be started: {reason}");

            // A commit index reaches the log only with the next entry, and without it n1 would wait for an election.
            await origin.Leader.SendAsync([RespCommand.Of("SET", ShardLayout.ProbeKey(1), "1")], origin.Timeout, stop);
            await origin.SettleAsync(awaitsRegistration: false);
            await CopyAsync(origin, stop);
            await StopAsync(stop);
        }

        return _origins[life.World] = origin;
    }
}
