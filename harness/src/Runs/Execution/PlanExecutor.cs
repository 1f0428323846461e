using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Jepsen.Harness.Runs.Workarounds;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Executes a plan's steps concurrently, each on its own trigger. At the time limit, heals active faults, injects no
/// more, and runs the remaining rollout steps in sequence, unless the cluster is stuck.
/// </summary>
/// <remarks>
/// Faults pass <see cref="AvoidanceGate"/> and then go to <see cref="FaultDriver"/>, which injects them and verifies
/// their effect. Rollout steps go to <c>RolloutDriver</c>. <see cref="StallWatch"/> ends the plan early if the log
/// stops growing.
/// </remarks>
internal sealed class PlanExecutor(Plan plan, FaultDriver faults, CaptureDriver captures, RolloutDriver rollout, EventWatch events, TimeProvider time)
{
    /// <summary>How long a rollout step is retried.</summary>
    private static readonly TimeSpan RolloutLimit = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The shorter retry time used after a failed step or while a node is lost, when success is unlikely.
    /// </summary>
    private static readonly TimeSpan RolloutLimitAfterFailure = TimeSpan.FromSeconds(5);

    /// <summary>How long a rollout step may run before new concurrent faults are held back.</summary>
    private static readonly TimeSpan StepOverdue = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ReadingLimit = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly RaftWatch _raft = new(faults.Scene, faults.Timeline, plan.Settings.Tuning.RetainedEntries);
    private readonly Dictionary<string, StepProgress> _progress = plan.Steps.ToDictionary(step => step.Id, _ => new StepProgress(), StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, string> _awaited = new(StringComparer.Ordinal);
    private readonly ClusterWaits _waits =
        new(faults.Scene, events, plan.Settings.Rate) { SnapshotCount = plan.Settings.SnapshotCount };
    private readonly TaskCompletionSource _stuck = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly long _start = time.GetTimestamp();
    private volatile bool _hasStepFailed;

    /// <summary>Descriptions of the cluster conditions that steps are waiting for.</summary>
    public ImmutableArray<string> Awaited => [.. _awaited.Values.Order(StringComparer.Ordinal)];

    /// <summary>The run's shared workarounds; null to let the executor create its own.</summary>
    internal RunWorkarounds? Workarounds { get; init; }

    /// <summary>The driver for gRPC call and program steps; null to skip them.</summary>
    internal ActionDriver? Actions { get; init; }

    internal DecryptionWatch? Decryptions { get; init; }

    private NodeReadiness Readiness => new(faults.Scene, faults.IsHeldDown);

    private ImmutableArray<string> LostNodes =>
        [.. faults.Scene.Cluster.Nodes.Where(faults.Scene.Keeper.IsLost).Select(node => node.Id)];

    private bool AreKeyStepsDone => plan.Steps.OfType<RolloutStep>().All(step => _progress[step.Id].Done.IsCompleted);

    /// <param name="interruption">Prevents any further step from starting, including rollout steps.</param>
    /// <param name="timeUp">The time limit has passed.</param>
    public async Task RunAsync(Interruption interruption, CancellationToken timeUp)
    {
        faults.Announce(plan);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(interruption.Stop);
        using var late = CancellationTokenSource.CreateLinkedTokenSource(stop.Token);

        // An interruption may end the time as well. The waiting steps must then see it first, or they would be taken.
        await using var ending = timeUp.Register(() => (interruption.Stop.IsCancellationRequested ? stop : late).Cancel());
        var (stopToken, lateToken) = (stop.Token, late.Token);
        var workarounds = Workarounds
            ?? RunWorkarounds.Create(plan, faults.Scene.Cluster, faults.Scene.Control, faults.Timeline, time);
        var run = new Context(
            new AvoidanceGate(plan, workarounds.All, rule => _waits.ForSettlingAsync(rule, lateToken)),
            new StallWatch(_waits, () => !faults.IsBusy && (!faults.Active.Any() || !_awaited.IsEmpty), time),
            new TriggerWaits(plan, faults, _waits, _raft),
            new OptionalSteps(plan, faults, () => time.GetElapsedTime(_start)),
            new StepObligations(plan, faults, _waits),
            new KeyOperationCaptures(faults, captures, _waits),
            workarounds,
            stop.CancelAsync,
            interruption with { Stop = stopToken },
            lateToken);
        var watch = Task.WhenAll(GiveUpWhenStuckAsync(run.Stall, stop), _raft.WatchAsync(stopToken));
        try
        {
            await Task.WhenAll(StartSteps(run));
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(watch, run.Gate.Settling).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Goes on recording elections and snapshots after the plan, until it is cancelled.</summary>
    internal Task KeepWatchingAsync(CancellationToken cancellationToken) => _raft.WatchAsync(cancellationToken);

    private List<Task> StartSteps(Context run)
    {
        var tasks = new List<Task>();
        var rolloutBefore = Task.CompletedTask;
        foreach (var step in plan.Steps)
        {
            var before = rolloutBefore;
            if (step is RolloutStep)
                rolloutBefore = _progress[step.Id].Done;
            tasks.Add(RunStepAsync(step, before, run));
        }

        return tasks;
    }

    private async Task GiveUpWhenStuckAsync(StallWatch stall, CancellationTokenSource stop)
    {
        await await Task.WhenAny(stall.UntilStuckAsync(stop.Token), _stuck.Task);
        faults.Timeline.RecordData(PlanBegan.Kind, PlanStuck.Name, [], new PlanStuck(stall.Timeout.TotalSeconds, Awaited));
        await stop.CancelAsync();
    }

    private async Task RunStepAsync(Step step, Task rolloutBefore, Context run)
    {
        var stop = run.Interruption.Stop;
        var progress = _progress[step.Id];
        try
        {
            var isDue = await WaitAsync(step, run);
            switch (step)
            {
                case FaultBeginStep begin:
                    await InjectAsync(begin, isDue, run);
                    break;
                case FaultEndStep end:
                    await HealAsync(end, run);
                    break;
                case CaptureStep capture when isDue:
                    await captures.TakeAsync(capture, progress.Begin);
                    break;
                case WaitStep { Quiet: true } when isDue:
                    await RunQuietPeriodAsync(step, run);
                    break;
                case WaitStep { Quiet: true } when !stop.IsCancellationRequested:
                    new QuietPeriod(step.Id, faults, _waits).Skip(run.Optional.ExplainNotDue(step));
                    break;
                case ActionStep feature when isDue && Actions is not null:
                    using (faults.Timeline.Waits.Begin(feature.Title))
                        await Actions.RunAsync(feature, progress.Begin, stop);
                    break;
                case RolloutStep action:
                    await rolloutBefore;
                    stop.ThrowIfCancellationRequested();
                    if (!run.Optional.TryDrop(action))
                        await TakeAsync(action, run);
                    break;
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The run is to end; what has begun is ended by the steps that end it.
        }
        finally
        {
            _awaited.TryRemove(step.Id, out _);
            progress.Finish();
        }
    }

    /// <summary>
    /// Runs a fault-free recovery period. If the cluster does not recover, ends the plan and leaves it for the final
    /// checks.
    /// </summary>
    private async Task RunQuietPeriodAsync(Step step, Context run)
    {
        _awaited[step.Id] = "the cluster to recover in a quiet period";
        if (await new QuietPeriod(step.Id, faults, _waits).PassAsync(run.Interruption.Stop))
            return;
        _stuck.TrySetResult();
        await Task.Delay(Timeout.InfiniteTimeSpan, run.Interruption.Stop);
    }

    private async Task InjectAsync(FaultBeginStep step, bool isDue, Context run)
    {
        var admission = isDue ? await AdmitAsync(step, run) : null;
        var observed = run.Triggers.FindObserved(step);
        var targets = step.Fault.Targets.Select(target => target == FaultTarget.Observed ? observed : target);
        step = step with { Fault = step.Fault with { Targets = [.. targets] } };
        if (admission is null)
        {
            if (!run.Interruption.Stop.IsCancellationRequested)
                faults.Drop(step, run.Optional.ExplainNotDue(step));
        }
        else if (admission.AvoidedBecause is { } reason)
        {
            faults.Avoid(step, reason);
        }
        else
        {
            await BeginAsync(step, run);
        }
    }

    private async Task BeginAsync(FaultBeginStep step, Context run)
    {
        try
        {
            // A fault that aims at a moment must not wait.
            if (Decryptions is not null && step is { Fault.RestartsNodes: true, When: { On: null, During: null } })
                await Decryptions.ReadAsync(ReadingLimit, run.Interruption.Stop);
            await run.Workarounds.BeforeFaultAsync(step, Readiness, run.Interruption.Stop);
            await faults.BeginAsync(step, _progress[step.Id].Begin, run.Interruption.Stop);
        }
        finally
        {
            faults.Budget?.Injected(step.Id);
        }
    }

    /// <summary>
    /// Waits for the decision to inject or skip a fault. Returns null if the time limit passes first.
    /// </summary>
    private async Task<AvoidanceGate.Admission?> AdmitAsync(FaultBeginStep step, Context run)
    {
        try
        {
            var awaited = $"a window for {step.Fault.Name} that no known issue excludes";
            return await run.Gate.EnterAsync(step, () => _awaited[step.Id] = awaited, run.TimeUp);
        }
        catch (OperationCanceledException) when (run.TimeUp.IsCancellationRequested)
        {
            return null;
        }
        finally
        {
            _awaited.TryRemove(step.Id, out _);
        }
    }

    private async Task HealAsync(FaultEndStep step, Context run)
    {
        try
        {
            await _progress[step.Fault].Done;
            await CapturesBegunAsync(step.Fault);
            _progress[step.Id].Begin();
            await captures.CloseAsync(step.Fault, run.Interruption.Abandon);
            await faults.EndAsync(step.Fault, run.TimeUp, run.Interruption.Abandon);
        }
        finally
        {
            faults.Budget?.Leave(step.Fault);
            run.Gate.Leave(step.Fault);
            run.Workarounds.AfterFault(step.Fault);
        }
    }

    private async Task TakeAsync(RolloutStep step, Context run)
    {
        var (progress, stop) = (_progress[step.Id], run.Interruption.Stop);
        using (faults.Timeline.Waits.Begin($"faults to heal before the step {step.Action}"))
            await run.Gate.EnterStepAsync(step, progress.Done).WaitAsync(stop);
        if (!await run.Workarounds.BeforeStepAsync(step.Action, Readiness, stop) && run.Optional.TryDropRest(step))
            return;
        _awaited[step.Id] = $"the step {step.Action}";
        await run.Results.ListKeysAsync(step, stop);
        var isUnlikely = _hasStepFailed || (!plan.Policy.BudgetsFaults && !LostNodes.IsEmpty);
        var limit = faults.Scene.Profile.ElectionTimeout(isUnlikely ? RolloutLimitAfterFailure : RolloutLimit);
        var isDone = await WithinBudgetAsync(
            () => rollout.TakeAsync(step, limit, progress.Begin, () => run.Obligations.MustBeAcceptedAsync(step, stop), stop),
            stop);
        isDone |= step.Action == RolloutAction.EnableRaftEnvelope && rollout.LogIsClear;
        _hasStepFailed = !isDone && (plan.Policy.DropsLateSteps || RolloutAction.OptionalCall(step.Action) is null);
        run.Obligations.Record(step, isDone);
        if (_hasStepFailed && !plan.Policy.BudgetsFaults && LostNodes is { IsEmpty: false } lost)
        {
            faults.Timeline.Record(
                RunEventKind.Note, "plan-ended", lost, $"{step.Action} failed while a node could not be repaired");
            await run.EndPlan();
        }

        if (!isDone)
            return;
        run.Stall.NoteProgress();

        // A capture waits until its node has applied the step, which the next fault may be meant to prevent.
        var following = plan.Steps.OfType<FaultBeginStep>().Where(next => next.When.IsAtOnceAfter(step.Id));
        if (following.Any(next => next.Fault.ForcesSnapshot))
            return;
        await run.Results.TakeAsync(step, stop);
        if (rollout.MayEndCleartext && await run.Obligations.EndsCleartextAsync(stop))
            rollout.Reach(Phase.Rewritten);
    }

    private async Task<bool> WithinBudgetAsync(Func<Task<bool>> take, CancellationToken stop)
    {
        if (faults.Budget is not { } budget)
            return await take();
        try
        {
            budget.SetStep(isRunning: true);
            await Repeat.UntilAsync(_ => Task.FromResult(!budget.IsWiping), PollInterval, RolloutLimit, time, stop);
            var taking = take();
            await Task.WhenAny(taking, Task.Delay(StepOverdue, time, stop));
            budget.SetStep(isRunning: true, isOverdue: !taking.IsCompleted);
            await MissingNodes.RecoverUntilAsync(taking, faults.Scene, stop);
            return await taking;
        }
        finally
        {
            budget.SetStep(isRunning: false);
        }
    }

    /// <summary>
    /// Waits until a fault's immediate captures have started, so that even a very short fault is not healed first.
    /// </summary>
    private Task CapturesBegunAsync(string fault) => Task.WhenAll(
        plan.Steps.OfType<CaptureStep>().Where(capture => capture.Fault == fault && capture.When.IsAtOnceAfter(fault)).Select(capture => _progress[capture.Id].Begun));

    /// <summary>Waits for a step's trigger. Returns false if time ran out or the step is to be skipped.</summary>
    private async Task<bool> WaitAsync(Step step, Context run)
    {
        var (trigger, timeUp) = (step.When, run.TimeUp);
        try
        {
            foreach (var id in trigger.After)
                await _progress[id].Done.WaitAsync(timeUp);
            if (trigger.During is { } during)
                await _progress[during].Begun.WaitAsync(timeUp);
            if (run.Optional.LacksCause(step)
                || (step is FaultBeginStep begin && run.Optional.IsLate(begin, AreKeyStepsDone)))
                return false;
            var wait = (trigger.At ?? TimeSpan.Zero) - time.GetElapsedTime(_start);
            if (wait > TimeSpan.Zero)
                await Task.Delay(wait, time, timeUp);
            if (step is FaultEndStep end && trigger.After.Contains(end.Fault) && faults.HurtNow(end.Fault).IsEmpty)
                return true; // A fault that was not injected is not kept up.
            if (trigger.WaitsForCluster && await run.Triggers.WaitAsync(step, what => _awaited[step.Id] = what, timeUp))
                run.Stall.NoteProgress();
            _awaited.TryRemove(step.Id, out _);
            var isScaled = step is FaultEndStep && plan.Policy.ScalesFaults;
            await Task.Delay(isScaled ? faults.Scene.Profile.FaultLength(trigger.Delay) : trigger.Delay, time, timeUp);
            return true;
        }
        catch (OperationCanceledException) when (timeUp.IsCancellationRequested)
        {
            return false;
        }
        finally
        {
            _awaited.TryRemove(step.Id, out _);
        }
    }

    private sealed record Context(
        AvoidanceGate Gate,
        StallWatch Stall,
        TriggerWaits Triggers,
        OptionalSteps Optional,
        StepObligations Obligations,
        KeyOperationCaptures Results,
        RunWorkarounds Workarounds,
        Func<Task> EndPlan,
        Interruption Interruption,
        CancellationToken TimeUp);
}
