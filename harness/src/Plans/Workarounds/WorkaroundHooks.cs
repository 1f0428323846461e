using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>
/// A way to get a node past a known bug. A workaround overrides the hooks that it needs, and has a line in
/// <see cref="WorkaroundCatalogue"/>. It must be harmless on a node without the bug. An instance serves one run.
/// </summary>
internal abstract class WorkaroundHooks(string name)
{
    private WorkaroundContext? _run;

    /// <summary>As known issues, plans and timelines spell it.</summary>
    public string Name => name;

    /// <summary>Whether it relies on an applied write surviving a kill.</summary>
    public virtual bool NeedsSyncedStore => false;

    /// <summary>Whether a node that joins a cluster with keys needs <see cref="BeforeJoinAsync"/>.</summary>
    public virtual bool PreparesNewcomers => false;

    /// <summary>
    /// The bug's trigger, which is avoided from the moment at which the build refuses the workaround.
    /// </summary>
    public virtual AvoidedFault? Fallback => null;

    public bool IsRefused { get; private set; }

    public string Issue { get; private set; } = "";

    /// <summary>Not available to the hooks that constrain a plan.</summary>
    protected WorkaroundContext Run => _run ?? throw new InvalidOperationException($"{name} belongs to no run");

    /// <summary>The event that records a use.</summary>
    protected WorkaroundUsed Used => new(name, Issue);

    public void Attach(WorkaroundContext run, string issue) => (_run, Issue) = (run, issue);

    /// <summary>Plan constraint: the windows that must be free of some faults.</summary>
    public virtual IEnumerable<AvoidedFault> ListWindows(PlanSettings settings) => [];

    /// <summary>Plan constraint: whether a swarm plan may draw a fault.</summary>
    public virtual bool Allows(Fault fault) => true;

    /// <summary>Plan constraint: the time that it usually adds to a fault.</summary>
    public virtual TimeSpan EstimateDelay(Fault fault) => TimeSpan.Zero;

    /// <summary>Plan constraint: the settings under which a scenario keeps its faults.</summary>
    public virtual PlanSettings AdaptScenario(PlanSettings settings, PlanSettings usual, ImmutableArray<Step> steps) =>
        settings;

    /// <summary>What a plan does not test because of it.</summary>
    public virtual IEnumerable<AvoidedSubject> ListUntested(Avoidance avoidance, PlanSettings settings) => [];

    /// <summary>Runs while all nodes are stopped and empty, and must leave them so.</summary>
    public virtual Task BeforeClusterAsync(CancellationToken stop) => Task.CompletedTask;

    /// <summary>A background task, from the start of the cluster until it is cancelled.</summary>
    public virtual Task WatchAsync(CancellationToken stop) => Task.CompletedTask;

    /// <summary>Sees every event of the timeline. It must record none.</summary>
    public virtual void Observe(RunEvent recorded)
    {
    }

    public virtual Task BeforeFaultAsync(FaultBeginStep step, NodeReadiness nodes, CancellationToken stop) =>
        Task.CompletedTask;

    /// <summary>Also called for a fault that was left out.</summary>
    public virtual void AfterFault(string id)
    {
    }

    /// <summary>Returns false if the rollout step should be left out, where the plan allows that.</summary>
    public virtual Task<bool> BeforeStepAsync(string action, NodeReadiness nodes, CancellationToken stop) =>
        Task.FromResult(true);

    /// <summary>Runs before each attempt to rotate to a storage key that the leader does not have yet.</summary>
    public virtual Task BeforeStorageKeyAsync(uint key, INode leader, TimeSpan timeout, CancellationToken stop) =>
        Task.CompletedTask;

    /// <summary>Runs on a stopped node whose files no fault has changed, possibly several times for a start.</summary>
    public virtual Task BeforeStartAsync(INode node, Func<INode, bool> hasOwnFiles, CancellationToken stop) =>
        Task.CompletedTask;

    /// <summary>Runs when such a node has refused to start, before that is recorded.</summary>
    public virtual Task AfterRefusalAsync(INode node, CancellationToken stop) => Task.CompletedTask;

    /// <summary>Returns the sidecar that a node is to be repaired with.</summary>
    public virtual RebuiltSidecar BeforeRepair(RebuiltSidecar sidecar) => sidecar;

    /// <summary>Fills the empty disk of a node that is about to join.</summary>
    public virtual Task BeforeJoinAsync(RebuiltSidecar sidecar) => Task.CompletedTask;

    /// <summary>Runs when the clients have stopped.</summary>
    public virtual void AfterWorkload()
    {
    }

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
