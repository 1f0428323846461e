using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>
/// The base class of workarounds for known bugs, which are registered in <see cref="WorkaroundCatalogue"/>. A
/// workaround must be harmless on a build without the bug. Each instance serves one run.
/// </summary>
internal abstract class WorkaroundHooks(string name)
{
    private WorkaroundContext? _run;

    /// <summary>The name used in known issues, plans and timelines.</summary>
    public string Name => name;

    /// <summary>Whether the workaround relies on applied writes surviving a kill.</summary>
    public virtual bool NeedsSyncedStore => false;

    /// <summary>Whether the workaround must act between a key change and the next restart.</summary>
    public virtual bool PreparesRestarts => false;

    /// <summary>Whether a node that joins a cluster with keys needs <see cref="BeforeJoinAsync"/>.</summary>
    public virtual bool PreparesNewcomers => false;

    /// <summary>The faults to exclude instead if the build rejects this workaround.</summary>
    public virtual AvoidedFault? Fallback => null;

    public bool IsRefused { get; private set; }

    public string Issue { get; private set; } = "";

    /// <summary>The attached run. Unavailable in hooks called during plan generation.</summary>
    protected WorkaroundContext Run => _run ?? throw new InvalidOperationException($"{name} belongs to no run");

    /// <summary>A timeline event that records one use of the workaround.</summary>
    protected WorkaroundUsed Used => new(name, Issue);

    public void Attach(WorkaroundContext run, string issue) => (_run, Issue) = (run, issue);

    /// <summary>Checks whether the workaround acts in a run with these faults.</summary>
    public virtual bool IsNeededWith(IReadOnlyList<Fault> faults) => true;

    /// <summary>Returns the fault exclusion windows that plans must respect.</summary>
    public virtual IEnumerable<AvoidedFault> ListWindows(PlanSettings settings) => [];

    /// <summary>Checks whether a swarm plan may choose the fault.</summary>
    public virtual bool Allows(Fault fault) => true;

    public virtual TimeSpan EstimateDelay(Fault fault) => TimeSpan.Zero;

    /// <summary>Adjusts a scenario's settings so that its faults need not be excluded.</summary>
    public virtual PlanSettings AdaptScenario(PlanSettings settings, PlanSettings usual, ImmutableArray<Step> steps) =>
        settings;

    /// <summary>Lists the features that go untested because of the workaround.</summary>
    public virtual IEnumerable<AvoidedSubject> ListUntested(PlanSettings settings) => [];

    /// <summary>Runs while all nodes are stopped and empty, and must leave them so.</summary>
    public virtual Task BeforeClusterAsync(CancellationToken stop) => Task.CompletedTask;

    /// <summary>Called for every timeline event. Must not record events itself.</summary>
    public virtual void Observe(RunEvent recorded)
    {
    }

    public virtual Task BeforeFaultAsync(FaultBeginStep step, NodeReadiness nodes, CancellationToken stop) =>
        Task.CompletedTask;

    /// <summary>Called after a fault is healed or skipped.</summary>
    public virtual void AfterFault(string id)
    {
    }

    /// <summary>Called before a rollout step. Returns false to skip the step, if the plan allows that.</summary>
    public virtual Task<bool> BeforeStepAsync(string action, NodeReadiness nodes, CancellationToken stop) =>
        Task.FromResult(true);

    /// <summary>Runs before each attempt to rotate to a storage key that the leader does not have yet.</summary>
    public virtual Task BeforeStorageKeyAsync(uint key, INode leader, TimeSpan timeout, CancellationToken stop) =>
        Task.CompletedTask;

    /// <summary>Returns the sidecar that a node is to be repaired with.</summary>
    public virtual RebuiltSidecar BeforeRepair(RebuiltSidecar sidecar) => sidecar;

    /// <summary>Fills the empty disk of a node that is about to join.</summary>
    public virtual Task BeforeJoinAsync(RebuiltSidecar sidecar) => Task.CompletedTask;

    protected void Record(WorkaroundUsed used, params ImmutableArray<string> nodes)
    {
        if (used.Refusal is not null && Fallback is { } rule)
            (IsRefused, used) = (true, used with { Fallback = $"{rule.Fault} are {rule.DescribeWindow()}" });
        Run.Record(WorkaroundUsed.Kind, name, nodes, used);
    }

    /// <summary>Records the result of a wait, and returns whether every node was ready.</summary>
    protected bool RecordWait(string step, string what, ImmutableArray<string> unready)
    {
        Record(Used with { Step = step, Failure = unready.IsEmpty ? null : $"timed out waiting for {what}" }, unready);
        return unready.IsEmpty;
    }
}
