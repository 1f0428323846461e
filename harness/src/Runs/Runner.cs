using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Jepsen.Harness.Runs.Workarounds;
using Elastickv.Jepsen.Harness.Runs.Workers;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>
/// Executes a plan: starts and probes the cluster, runs clients during the plan's steps, heals all faults, checks
/// liveness, performs final reads, and captures the disks. Records a history and a timeline.
/// </summary>
internal sealed class Runner
{
    /// <summary>The multiple of its time limit that a delayed run may take before its plan is cut off.</summary>
    private const double TimeLimitFactor = 2.5;

    /// <summary>Extra time for a swarm plan's final steps, which its time limit does not cover.</summary>
    private static readonly TimeSpan EndingTime = TimeSpan.FromSeconds(60);

    /// <summary>
    /// The delay before stopping the nodes, which lets background work such as writer registration finish.
    /// </summary>
    private static readonly TimeSpan LastReadingLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(0.5);

    /// <summary>The most time for everything around the plan: the start, healing, final reads and captures.</summary>
    private static readonly TimeSpan MaxOverhead = TimeSpan.FromMinutes(15);

    private readonly RunSetup _setup;
    private readonly Timeline _timeline;
    private readonly PhaseLog _phases;
    private readonly HistoryLog _history;
    private readonly RunWorkarounds _workarounds;
    private readonly NodeKeeper _keeper;
    private readonly DecryptionWatch _decryptions;
    private readonly SidecarArchive _sidecars;
    private readonly RunClients _clients;
    private readonly ClientGate _gate = new();
    private volatile RunStage _stage = RunStage.Starting;
    private volatile FaultDriver? _faults;
    private volatile PlanExecutor? _executor;
    private volatile bool _isStuck;
    private bool _hangs;
    private Task _raftWatch = Task.CompletedTask;
    private Action _giveUp = () => { };

    public Runner(RunSetup setup)
    {
        _setup = setup;
        _timeline = new Timeline(setup.Clock, setup.WriteTimeline);
        _timeline.Recorded += happened => _isStuck |= happened.Data is PlanStuck;
        _phases = new PhaseLog(_timeline);
        _history = new HistoryLog(setup.Clock, _phases, setup.Workload, setup.WriteHistory);
        _workarounds = RunWorkarounds.Create(setup.Plan, setup.Cluster, setup.Control, _timeline, setup.Time);
        _decryptions = new(setup.Plan.Settings.Unencrypted ? [] : setup.Cluster.Nodes, _timeline, setup.Time);
        _keeper = new NodeKeeper(setup.Cluster, setup.Control, _timeline, setup.Time, () => _giveUp(), _workarounds);
        _sidecars = new SidecarArchive(setup.Control, setup.Clock);
        _clients = new RunClients(
            setup.Cluster,
            setup.Control,
            setup.Workload,
            setup.Plan.Settings,
            _history,
            _gate,
            _timeline,
            setup.Time)
        {
            IsDown = node => node.State == NodeState.Stopped && !_keeper.IsAtWork(node),
        };
    }

    /// <summary>
    /// The time after which the run counts as hung. A node with slow elections may double the time of its plan.
    /// </summary>
    internal TimeSpan Limit => _setup.Plan.Steps.OfType<ActionStep>().Aggregate(
        (_setup.Plan.Settings.TimeLimit * TimeLimitFactor * 2) + MaxOverhead, (sum, step) => sum + step.Limit);

    public RunSnapshot Snapshot() => new(_setup.Clock.Elapsed, _stage, _phases.Name, [.. _faults?.Active ?? []], _history.Counts)
    {
        Awaiting = [.. _executor?.Awaited ?? [], .. _timeline.Waits.Current],
    };

    /// <summary>
    /// Executes the run. If stopped early by the user or a lost cluster, still attempts to heal and finish.
    /// </summary>
    /// <returns>The final captures; none if the store is full.</returns>
    /// <exception cref="ClusterException">The cluster could not be started.</exception>
    /// <exception cref="NodeFlagsException">A node rejects the suite's own flags.</exception>
    /// <exception cref="OperationCanceledException">
    /// The run was abandoned, or stopped before any client could write.
    /// </exception>
    public async Task<ImmutableArray<DiskImage>> RunAsync(Interruption interruption)
    {
        using var full = new CancellationTokenSource();
        using var store = StoreWatch.Create(_setup.StoreFolder, _timeline, full.Cancel);
        using var abandon = CancellationTokenSource.CreateLinkedTokenSource(interruption.Abandon, full.Token);
        await using var abandoned = interruption.Abandon.Register(() => _timeline.Record(RunEventKind.Note, RunNote.Abandoned, $"{_stage}"));
        using var watching = new CancellationTokenSource();
        var watch = store.WatchAsync(_setup.Time, watching.Token);
        try
        {
            await RunStagesAsync(interruption with { Abandon = abandon.Token });
            return await CaptureAsync(abandon.Token);
        }
        catch (Exception failure)
        {
            if (interruption.Abandon.IsCancellationRequested || !store.Check(failure))
                throw;

            // Captures, and even healing, would take the space that the verdict needs.
            await Task.WhenAll(_setup.Cluster.Nodes.Select(node => node.KillAsync(interruption.Abandon)));
            Begin(RunStage.Done);
            return [];
        }
        finally
        {
            await watching.CancelAsync();
            await watch.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task RunStagesAsync(Interruption interruption)
    {
        using var dead = new CancellationTokenSource();
        _giveUp = dead.Cancel;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(
            interruption.Stop,
            interruption.Abandon,
            _setup.Cluster.Lost,
            dead.Token);
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(interruption.Abandon);
        Begin(RunStage.Starting);
        _timeline.RecordData(RunEventKind.Note, RunNote.ClusterMade, [], new TimeOfDay(_setup.Time.GetUtcNow()));
        await _workarounds.BeforeClusterAsync(stop.Token);
        await FirstStart.PrepareAsync(_setup.Cluster, _setup.Plan, stop.Token);
        using (_timeline.Waits.Begin("the nodes to start"))
            await FirstStart.RunAsync(_setup.Cluster, _keeper, _setup.Plan.Settings, stop.Token);

        // A node may die of the probe's first write already.
        var watches = Task.WhenAll(
            _sidecars.WatchAsync(_setup.Cluster, watching.Token),
            new MachineClock(_timeline, _setup.Time).WatchAsync(watching.Token),
            new ResourceSampler(_setup.Cluster, _setup.Clock, _setup.StoreFolder).WatchAsync(watching.Token),
            new SuiteStallWatch(_timeline, _setup.Time).WatchAsync(watching.Token),
            new GroupWatch(_setup.Cluster, _setup.Control, _timeline, _setup.Time)
                .WatchAsync(_setup.Plan.Settings.Avoid.Any(avoidance => avoidance.LeadersApart), watching.Token),
            _setup.Plan.Settings is { Dense: true, Unencrypted: false }
                ? new StateReaders(_setup.Cluster, _timeline, _setup.Time).WatchAsync(watching.Token)
                : Task.CompletedTask,
            _decryptions.WatchAsync(watching.Token),
            new ExitWatch(_setup.Cluster, _keeper, _timeline, _setup.Time).WatchAsync(watching.Token),
            new HaltWatch(_setup.Cluster, _setup.Control, _keeper, _timeline, _setup.Time).WatchAsync(watching.Token));
        try
        {
            using var stopEarly = CancellationTokenSource.CreateLinkedTokenSource(
                interruption.Stop,
                interruption.Abandon,
                _setup.Cluster.Lost);
            var profile = await SetUpAsync(stopEarly.Token);
            await WorkAsync(profile, interruption, stop.Token, watching.Token);
            await FinishAsync(interruption.Abandon);
        }
        finally
        {
            await watching.CancelAsync();
            await Task.WhenAll(watches, _raftWatch).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private void Begin(RunStage stage)
    {
        _stage = stage;
        _setup.StageBegan(stage);
    }

    /// <summary>
    /// Waits for a leader, probes the build and sets up the workloads before the plan's clock starts. Proceeds even if
    /// the cluster is unavailable.
    /// </summary>
    private async Task<NodeProfile> SetUpAsync(CancellationToken stop)
    {
        NodeProfile profile;
        var tuning = _setup.Plan.Settings.Tuning;
        var earlier = _setup.Plan.Settings.Upgrades ? null : _setup.Elections;
        using (_timeline.Waits.Begin("a leader, and the measurement of its elections and writes"))
            profile = await NodeProbe.ProbeAsync(_setup.Cluster, _setup.Control, tuning, earlier, _setup.Time, stop);
        var profiled = new NodeProfiled(profile.ElectionTime.TotalMilliseconds, profile.WriteLatency.TotalMilliseconds)
        {
            UnimplementedCalls = [.. profile.UnimplementedCalls],
            Flags = [.. profile.Flags],
        };
        _timeline.RecordData(RunEventKind.Note, NodeProfiled.Note, [], profiled);
        if (_setup.Cluster.Nodes.Any(node => node.State == NodeState.Running))
        {
            using var wait = _timeline.Waits.Begin("the workloads to be set up");
            await _clients.SetUpAsync(profile, stop);
        }

        await SettingWitness.RecordAsync(_setup.Plan.Settings, _setup.Cluster, _timeline, stop);
        _phases.Reach(Phase.Phase0);
        return profile;
    }

    /// <summary>Runs the clients while executing the plan's steps.</summary>
    private async Task WorkAsync(
        NodeProfile profile, Interruption interruption, CancellationToken stop, CancellationToken watching)
    {
        await using var cutShort = interruption.Stop.Register(() => _timeline.Record(RunEventKind.Note, RunNote.CutShort));
        var (cluster, control, time) = (_setup.Cluster, _setup.Control, _setup.Time);
        var calls = RolloutCalls.Create(cluster, control)
            .ToImmutableDictionary(call => call.Key, call => _workarounds.AddTo(call.Value), StringComparer.Ordinal);
        var caller = new RolloutCaller(cluster, control, calls);
        var scene = new FaultScene(cluster, _keeper, _sidecars, control, caller, _gate, new FaultEvidence(_timeline), time)
        {
            Profile = profile,
            LongWaits = _gate.LongWaits,
        };
        var faults = _faults = new FaultDriver(scene, _timeline);
        Begin(RunStage.Running);
        using var workDone = CancellationTokenSource.CreateLinkedTokenSource(interruption.Abandon);
        var work = _clients.WorkAsync(new SeededRandom(_setup.Plan.Seed).Fork(), workDone.Token);
        var length = _setup.Plan.Settings.TimeLimit * TimeLimitFactor;
        using var timeLimit = new CancellationTokenSource(
            _setup.Plan.Policy.DropsLateSteps ? profile.SwarmLength(length) + EndingTime : length, time);
        using var timeUp = CancellationTokenSource.CreateLinkedTokenSource(timeLimit.Token, stop);
        var rollout = new RolloutDriver(control, calls, _timeline, _phases, time)
        {
            Profile = profile,
            HasGroups = _setup.Plan.Settings.GroupCount > 1,
            Lifecycle = new LifecycleCalls(cluster, control) { Wrap = _workarounds.AddTo },
        };
        using var captures = new CaptureDriver(faults, cluster, _timeline, time);
        _keeper.Points.Capture = captures.TakePausedAsync;
        try
        {
            var executor = _executor = new PlanExecutor(
                _setup.Plan,
                faults,
                captures,
                rollout,
                new EventWatch(cluster, time),
                time)
            {
                Workarounds = _workarounds,
                Decryptions = _decryptions,
                Actions = _setup.Actions is { } actions ? new ActionDriver(actions, faults, _phases) : null,
            };
            await executor.RunAsync(interruption with { Stop = stop }, timeUp.Token);
            _raftWatch = executor.KeepWatchingAsync(watching);
            await _clients.CoolDownAsync(stop);
        }
        finally
        {
            await workDone.CancelAsync();
            await work;
        }
    }

    private async Task FinishAsync(CancellationToken abandon)
    {
        var (cluster, control, time) = (_setup.Cluster, _setup.Control, _setup.Time);
        abandon.ThrowIfCancellationRequested();
        RequireAcceptedFlags();
        Begin(RunStage.Healing);
        await new Healer(cluster, _keeper, _timeline) { IsStuck = _isStuck }.HealAsync(abandon);
        RequireAcceptedFlags();
        Begin(RunStage.Probing);
        bool isServing;
        using (_timeline.Waits.Begin("a write through every node"))
            isServing = await _clients.ProbeAsync(abandon);
        if (isServing)
        {
            using var wait = _timeline.Waits.Begin("a write to every Raft group");
            await new GroupProbe(cluster, control, _timeline, time).RunAsync(abandon);
        }

        _hangs = !isServing || _clients.Unresponsive.Any(IsRunningMember);
        await SettingWitness.RecordAsync(_setup.Plan.Settings, cluster, _timeline, abandon);
        Begin(RunStage.FinalReads);
        await _clients.ReadEverythingAsync(isServing, _keeper.IsOutside, abandon);

        // A cluster that accepts no writes can neither catch up nor register writers.
        if (!isServing)
            return;
        var groups = await Task.WhenAll(Enumerable.Range(1, cluster.Groups).Select(group =>
            new CatchUp(cluster, control.ForGroup(group), _timeline, time) { Group = cluster.Groups > 1 ? group : null }
                .WaitAsync(_keeper.IsOutside, abandon)));
        ImmutableArray<string> behind = [.. groups.SelectMany(nodes => nodes).Distinct(StringComparer.Ordinal)];
        _hangs |= cluster.Nodes.Any(node => behind.Contains(node.Id) && IsRunningMember(node));
        await new WriterRegistrations(cluster, control, _timeline, time).WaitAsync(behind, abandon);
        await Task.Delay(SettleTime, time, abandon);
    }

    private bool IsRunningMember(INode node) => node.State == NodeState.Running && !_keeper.IsOutside(node);

    /// <summary>
    /// Stops a node. If any node hangs, first dumps this node's goroutines, since the hung node may be waiting for it.
    /// </summary>
    private Task StopAsync(INode node, CancellationToken abandon) =>
        _hangs ? node.DumpAndKillAsync(abandon) : node.StopAsync(GracefulStop.Grace, abandon);

    /// <summary>Throws if a node rejected its flags, so that the run gets no verdict against the node.</summary>
    private void RequireAcceptedFlags()
    {
        if (_keeper.Rejection is { } rejection)
            throw rejection.ToException(hasUserArguments: !_setup.Plan.Settings.NodeArgs.IsEmpty);
    }

    /// <summary>Stops or pauses all nodes and captures their disks.</summary>
    private async Task<ImmutableArray<DiskImage>> CaptureAsync(CancellationToken abandon)
    {
        Begin(RunStage.Stopping);
        await _decryptions.ReadAsync(LastReadingLimit, abandon);
        var kept = _setup.Cluster.Nodes.Where(node => _setup.KeepsNodes && node.State == NodeState.Running).ToList();
        await Task.WhenAll(_setup.Cluster.Nodes.Select(node =>
            kept.Contains(node) ? node.PauseAsync(abandon) : StopAsync(node, abandon)));
        await _setup.Cluster.RecordKeysAsync(abandon);
        if (_setup.StoreFolder is { } folder)
            await ExecutedPoints.WriteAsync(_setup.Cluster, folder, abandon);
        _timeline.Record(RunEventKind.Note, RunNote.CaptureBegins);
        var images = await Task.WhenAll(_setup.Cluster.Nodes.Select(node => CaptureAsync(node, abandon)));
        await Task.WhenAll(kept.Select(node => node.ResumeAsync(abandon)));
        Begin(RunStage.Done);
        return [.. images];
    }

    private async Task<DiskImage> CaptureAsync(INode node, CancellationToken abandon)
    {
        var image = await node.CaptureAsync(CaptureLabel.Final, abandon);
        _timeline.Record(RunEventKind.Capture, image.Label, [node.Id], CaptureText.Of(image));
        foreach (var unseen in image.Unseen)
            _timeline.Record(RunEventKind.Unseen, image.Label, [node.Id], unseen);
        return image;
    }
}
