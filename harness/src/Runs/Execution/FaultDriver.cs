using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Injects and heals the faults of a plan, and records both, and whether each fault counts as tested.</summary>
internal sealed class FaultDriver(FaultScene scene, Timeline timeline)
{
    /// <summary>How long a fault waits for conflicting faults to end.</summary>
    private static readonly TimeSpan BudgetTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan BudgetPollInterval = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentDictionary<string, Fault> _begun = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, WitnessCheck> _active = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Fault> _avoided = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _skipped = new(StringComparer.Ordinal);
    private readonly MissingNodes _missing = new();
    private int _busy;

    /// <summary>The names and targets of the active faults, for display.</summary>
    public IEnumerable<string> Active => _active.Values
        .Select(check => check.Fault).Select(fault => $"{fault.Name} {string.Join(',', fault.Nodes)}").Order(StringComparer.Ordinal);

    internal FaultScene Scene { get; private set; } = scene;

    internal Timeline Timeline => timeline;

    /// <summary>The limiter of concurrent faults; null unless the plan's faults overlap.</summary>
    internal FaultBudget? Budget { get; private set; }

    /// <summary>Whether a fault is being injected or healed.</summary>
    internal bool IsBusy => Volatile.Read(ref _busy) > 0;

    internal TargetResolver Targets => new(Scene.Cluster, Scene.Control, NodesAffectedBy) { Profile = Scene.Profile };

    /// <summary>
    /// Injects a fault, or records why it was skipped. Calls <paramref name="begun"/> after resolving the targets, just
    /// before injection.
    /// </summary>
    public async Task BeginAsync(FaultBeginStep step, Action begun, CancellationToken cancellationToken)
    {
        var missing = step.Fault.DisablesNodes ? await WhileBusyAsync(() => _missing.FindAsync(Scene, IsHeldDown, cancellationToken)) : [];
        var admitted = await Repeat.UntilAsync(
            stop => TryAdmitAsync(step, stop), found => found is not null, BudgetPollInterval, BudgetTimeout, Scene.Time, cancellationToken);
        begun();
        if (admitted is not { } nodes)
        {
            Skip(step, [], RunNote.FaultWithoutEffect, FaultOutcome.NotReached, "other faults left no room for it");
            return;
        }

        if (nodes.IsEmpty)
        {
            const string Reason = "its target depends on the leader, and there was none";
            Skip(step, [], RunNote.FaultWithoutEffect, FaultOutcome.NotReached, Reason);
            return;
        }

        var fault = step.Fault with { Nodes = nodes };
        _begun[step.Id] = fault;
        if (PlanCoverage.FindUnsupportedReason(fault, Scene.Cluster.Machine, Scene.Cluster.Abilities, Scene.Profile) is { } obstacle)
        {
            if (obstacle.Reason == UntestedReason.Unavailable)
                Skip(step, nodes, RunNote.FaultUnavailable, FaultOutcome.Unavailable, obstacle.Why);
            else
                Skip(step, nodes, RunNote.FaultWithoutEffect, FaultOutcome.Unsupported, obstacle.Why);
            return;
        }

        if (missing.FirstOrDefault(node => !nodes.Contains(node)) is { } absent)
        {
            var reason = $"{absent} is still down, so a second node was not taken down";
            Skip(step, nodes, RunNote.FaultWithoutEffect, FaultOutcome.NotReached, reason);
            return;
        }

        var check = _active[step.Id] = new WitnessCheck(Scene, fault, timeline);
        timeline.RecordData(RunEventKind.FaultBegin, fault.Name, nodes, FaultEvents.Began(step.Id, fault));
        if (await WhileBusyAsync(() => fault.BeginAsync(Scene, cancellationToken)) is { } detail)
            timeline.Record(RunEventKind.Note, fault.Name, nodes, detail);
        await check.ObserveAsync(WitnessMoment.Injected, cancellationToken);
    }

    /// <summary>Records that a planned fault will not be injected.</summary>
    public void Drop(FaultBeginStep step, string reason) => Skip(step, [], RunNote.FaultDropped, FaultOutcome.NotReached, reason);

    /// <summary>Returns the nodes that a fault currently affects; empty if it is not active.</summary>
    public ImmutableArray<string> HurtNow(string id) => _active.TryGetValue(id, out var check) ? check.Fault.Nodes : [];

    internal bool WasLeftOut(string id) => _skipped.ContainsKey(id) || _avoided.ContainsKey(id);

    /// <summary>Returns a step's fault with its resolved nodes, or null if the step was not reached.</summary>
    internal Fault? Find(string id) => _begun.GetValueOrDefault(id);

    /// <summary>
    /// Records the plan's faults and exclusions in the timeline, and applies its fault budget and excluded commands.
    /// </summary>
    internal void Announce(Plan plan)
    {
        var commands = plan.Settings.Avoid.SelectMany(avoidance => avoidance.Commands);
        Budget = plan.Policy.BudgetsFaults ? new FaultBudget(plan.Settings.Nodes) : null;
        Scene = Scene with { AvoidedCommands = commands.ToImmutableHashSet(StringComparer.OrdinalIgnoreCase) };
        var planned = plan.Steps.OfType<FaultBeginStep>().Select(step => new PlannedFault(step.Id, step.Fault.Name)
        {
            IsNamed = plan.Policy.RequiredFaults.Contains(step.Fault.Name),
            IsSporadic = step.Fault.IsSporadic,
        });
        var began = new PlanBegan(
            plan.Policy.RequiresEveryStep, [.. planned], [.. PlanCoverage.ListAvoided(plan.Settings)]);
        timeline.RecordData(PlanBegan.Kind, "began", [], began);
    }

    /// <summary>Records that a fault is left out because of a known issue.</summary>
    internal void Avoid(FaultBeginStep step, string reason)
    {
        _avoided[step.Id] = step.Fault;
        Record(step.Fault.Name, [], new FaultWitnessed(step.Id, FaultOutcome.Avoided, reason));
    }

    /// <param name="id">The step that injected the fault.</param>
    /// <param name="hurry">Stops waiting for the fault's effect; the fault is still healed.</param>
    /// <param name="abandon">Cancels the healing.</param>
    internal async Task EndAsync(string id, CancellationToken hurry, CancellationToken abandon)
    {
        if (!_active.TryGetValue(id, out var check))
            return;
        var fault = check.Fault;

        // A fault is kept up until its witnesses have seen its effect, which overlapping faults may rule out.
        using var patience = new CancellationTokenSource(Budget is null ? Timeout.InfiniteTimeSpan : Scene.Profile.ElectionTime * 2, Scene.Time);
        using var keptUp = CancellationTokenSource.CreateLinkedTokenSource(hurry, patience.Token);
        await check.ObserveAsync(WitnessMoment.BeforeHealing, keptUp.Token);
        _active.TryRemove(id, out _);
        var detail = await WhileBusyAsync(() => fault.EndAsync(Scene, abandon));
        timeline.RecordData(RunEventKind.FaultEnd, fault.Name, fault.Nodes, new FaultEnded(id, detail));
        await check.ObserveAsync(WitnessMoment.Healed, hurry);
        Record(fault.Name, fault.Nodes, check.Finish(id));
    }

    /// <summary>
    /// Resolves a fault's target nodes and reserves them in the fault budget. Returns null if the fault conflicts with
    /// active ones.
    /// </summary>
    private async Task<ImmutableArray<string>?> TryAdmitAsync(FaultBeginStep step, CancellationToken cancellationToken)
    {
        var nodes = await ResolveAsync(step.Fault, cancellationToken);
        return Budget?.TryEnter(step.Id, step.Fault with { Nodes = nodes }, step.MayCostQuorum) == false ? null : nodes;
    }

    internal bool IsHeldDown(string node) =>
        Budget?.Disables(node) ?? _active.Values.Any(check => check.Fault.DisablesNodes && check.Fault.Nodes.Contains(node));

    /// <summary>
    /// Resolves a fault's targets to node ids. If a <c>same-as:</c> target names a fault that was left out, that
    /// fault's targets are resolved first.
    /// </summary>
    private async Task<ImmutableArray<string>> ResolveAsync(Fault fault, CancellationToken cancellationToken)
    {
        foreach (var id in fault.Targets.Select(FaultTarget.SameAsFault).OfType<string>())
        {
            if (_avoided.TryGetValue(id, out var avoided) && avoided.Nodes.IsEmpty)
                _avoided[id] = avoided with { Nodes = await ResolveAsync(avoided, cancellationToken) };
        }

        return await Targets.ResolveAsync(fault, cancellationToken);
    }

    private void Skip(FaultBeginStep step, ImmutableArray<string> nodes, string note, FaultOutcome outcome, string reason)
    {
        _skipped[step.Id] = true;
        timeline.RecordData(RunEventKind.Note, note, nodes, new FaultSkipped(step.Id, step.Fault.Name, reason));
        Record(step.Fault.Name, nodes, new FaultWitnessed(step.Id, outcome, reason));
    }

    private void Record(string fault, ImmutableArray<string> nodes, FaultWitnessed outcome) =>
        timeline.RecordData(FaultWitnessed.Kind, fault, nodes, outcome);

    private async Task<T> WhileBusyAsync<T>(Func<Task<T>> work)
    {
        Interlocked.Increment(ref _busy);
        try
        {
            return await work();
        }
        finally
        {
            Interlocked.Decrement(ref _busy);
        }
    }

    private ImmutableArray<string> NodesAffectedBy(string id) => (Find(id) ?? _avoided.GetValueOrDefault(id))?.Nodes ?? [];
}
