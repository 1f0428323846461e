using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Keeps faults out of the rollout intervals (windows) in which they would trigger known issues. A fault due in a
/// window is skipped, or postponed if the window's last step has started. The window's first step waits for such faults
/// to heal.
/// </summary>
/// <param name="workarounds">The workarounds, which add a window if the build rejects them.</param>
/// <param name="settle">Does the wait that a rule asks for after its last step. Returns false if it expired.</param>
internal sealed class AvoidanceGate(
    Plan plan, IEnumerable<WorkaroundHooks> workarounds, Func<AvoidedFault, Task<bool>> settle)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (Fault Fault, TaskCompletionSource Healed)> _running = new(StringComparer.Ordinal);

    private readonly List<AvoidanceWindow> _windows =
    [
        .. AvoidanceRules.Of(plan.Settings).Select(each => new AvoidanceWindow(each.Avoidance, each.Rule)),
        .. workarounds.Where(each => each.Fallback is not null).Select(
            each => new AvoidanceWindow(new Avoidance { Issue = each.Issue }, each.Fallback!) { Replaces = each }),
    ];

    /// <summary>The position of the furthest rollout step that has started.</summary>
    private int _reached = -1;

    /// <summary>The number of the plan's rollout steps that have started or were dropped.</summary>
    private int _taken;

    /// <summary>A task that completes when the pending waits to allow excluded faults again have ended.</summary>
    public Task Settling
    {
        get
        {
            lock (_lock)
                return Task.WhenAll(_windows.Select(window => window.Settling));
        }
    }

    /// <summary>Waits until a fault may be injected. An admitted fault must be followed by <see cref="Leave"/>.</summary>
    /// <param name="step">The fault that is due.</param>
    /// <param name="postponed">Called if it has to wait.</param>
    public async Task<Admission> EnterAsync(FaultBeginStep step, Action postponed, CancellationToken cancellationToken)
    {
        if (PlanCoverage.FindAvoidance(plan.Settings, step.Fault) is { } avoidance)
            return new Admission($"never injected{PlanCoverage.FormatIssueSuffix(avoidance)}");

        var awaited = new HashSet<AvoidanceWindow>();
        while (true)
        {
            Task pending;
            lock (_lock)
            {
                var windows = _windows.FindAll(window => window.Selects(step.Fault));
                if (windows.Find(window => RulesOut(window, step) || (awaited.Contains(window) && HasExpired(window))) is { } closed)
                    return new Admission(closed.Reason);
                foreach (var expired in windows.Where(HasExpired))
                    expired.Settling = settle(expired.Rule);
                var open = windows.FindAll(window => window.Settling is not { IsCompletedSuccessfully: true, Result: true });
                var rivals = FindConflictingFaults(step.Fault, windows);
                if (open.Count == 0 && rivals.Count == 0)
                {
                    _running[step.Id] = (step.Fault, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
                    return Admission.Granted;
                }

                awaited.UnionWith(open);
                pending = Task.WhenAll(rivals.Concat(open.Select(window => window.Settling)));
            }

            postponed();
            await pending.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Notes that a fault is over. Does nothing for one that was not admitted.</summary>
    public void Leave(string id)
    {
        lock (_lock)
        {
            if (!_running.Remove(id, out var running))
                return;
            running.Healed.SetResult();
            foreach (var window in _windows.Where(window => window.Rule.Until is not null))
            {
                var isSpaced = window is { HasOpened: true, Rule.Spaced: true } && window.Selects(running.Fault);
                if (isSpaced || running.Fault.MayTakeStep)
                    window.Settling = SettleAfterAsync(window.Settling, window);
            }
        }
    }

    /// <summary>
    /// Updates the exclusion windows for a due rollout step. The returned task completes once all conflicting faults
    /// are healed.
    /// </summary>
    /// <param name="done">Completes when the step is over.</param>
    public Task EnterStepAsync(RolloutStep step, Task done)
    {
        var position = RolloutAction.Position(step.Action);
        lock (_lock)
        {
            // A step that is taken again opens its own windows again.
            foreach (var window in _windows.Where(window => window.Rule.First == position))
                (window.HasOpened, window.IsClosing) = (false, false);
            var opening = _windows.FindAll(window => !window.HasOpened && window.Rule.First <= position);
            opening.ForEach(window => window.HasOpened = true);
            _reached = Math.Max(_reached, position);
            _taken = plan.Steps.OfType<RolloutStep>().TakeWhile(earlier => earlier.Id != step.Id).Count() + 1;
            foreach (var window in _windows.Where(window => !window.IsClosing && window.Rule.Last <= _reached))
            {
                window.IsClosing = true;
                window.Settling = SettleAfterAsync(Task.WhenAll(done, window.Settling), window);
            }

            return Task.WhenAll(_running.Values
                .Where(running => opening.Exists(window => window.Selects(running.Fault)))
                .Select(running => running.Healed.Task));
        }
    }

    /// <summary>
    /// Returns the heal tasks of active faults that must not overlap this one, in plans with concurrent faults.
    /// </summary>
    private List<Task> FindConflictingFaults(Fault fault, List<AvoidanceWindow> windows) =>
    [
        .. from running in _running.Values
           where plan.Policy.BudgetsFaults
           where windows.Exists(window => window is { HasOpened: true, Rule.Spaced: true } && window.Selects(running.Fault))
               || MayChangeKeysDuring(fault, running.Fault) || MayChangeKeysDuring(running.Fault, fault)
           select running.Healed.Task,
    ];

    private bool MayChangeKeysDuring(Fault admin, Fault other) =>
        admin.MayTakeStep && _windows.Exists(window => window.Rule.AwaitsCatchUp && window.Selects(other));

    private static bool HasExpired(AvoidanceWindow window) => window.Settling is { IsCompletedSuccessfully: true, Result: false };

    private async Task<bool> SettleAfterAsync(Task before, AvoidanceWindow window)
    {
        await before.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        return !window.Applies || await settle(window.Rule);
    }

    /// <summary>
    /// Checks whether a fault must be skipped rather than postponed. True if it is excluded until a later rollout step,
    /// or would become excluded before it heals.
    /// </summary>
    private bool RulesOut(AvoidanceWindow window, FaultBeginStep step) =>
        window is { HasOpened: true, IsClosing: false }
        || AvoidanceForecast.OpensBeforeHealing(plan, step, window.Rule, _taken, window.HasOpened);

    /// <summary>The decision whether to inject or skip a fault.</summary>
    /// <param name="AvoidedBecause">Why the fault is left out; null if it is admitted.</param>
    internal sealed record Admission(string? AvoidedBecause)
    {
        public static Admission Granted { get; } = new(AvoidedBecause: null);
    }
}
