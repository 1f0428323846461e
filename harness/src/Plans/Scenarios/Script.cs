using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Scenarios;

/// <summary>
/// Builds a sequential plan, in which each step waits for the previous one to finish, successfully or not.
/// </summary>
internal sealed class Script(int nodes, ulong seed)
{
    /// <summary>
    /// The log entries to wait for before the first step, so that later disk scans have cleartext to find.
    /// </summary>
    private const int WarmUp = 60;

    private readonly PlanBuilder _plan = new();
    private Trigger _next = new() { Entries = WarmUp };
    private int _rolloutSteps;

    /// <summary>Whether rollout steps are replaced by waits with the same triggers.</summary>
    internal bool SkipsRollout { get; init; }

    public SeededRandom Random { get; } = new(seed);

    /// <summary>The plan's seed, which scenarios use to choose a variant.</summary>
    public ulong Seed { get; } = seed;

    public ImmutableArray<string> Everyone { get; } = [.. Clusters.NodeIds.All(nodes)];

    public ImmutableArray<Step> Steps => _plan.Steps;

    public ImmutableArray<string> Faults => PlanBuilder.ListFaults(Steps);

    public Script Pause(double seconds)
    {
        _next = _next with { Delay = _next.Delay + TimeSpan.FromSeconds(seconds) };
        return this;
    }

    /// <summary>Makes the next step wait until the log has grown by this many entries.</summary>
    public Script Grow(int entries)
    {
        _next = _next with { Entries = _next.Entries + entries };
        return this;
    }

    /// <summary>Makes the next step wait until a running node is leader.</summary>
    public Script Elect()
    {
        _next = _next with { Leader = true };
        return this;
    }

    /// <summary>Makes the next step wait until no running node claims leadership.</summary>
    public Script WaitForStepDown()
    {
        _next = _next with { NoLeader = true };
        return this;
    }

    /// <summary>
    /// Makes the next step wait until every running node has a snapshot of all entries committed so far.
    /// </summary>
    public Script WaitForSnapshot()
    {
        _next = _next with { Snapshot = true };
        return this;
    }

    /// <summary>Adds a wait step during which the clients keep running, even at the end of the script.</summary>
    public Script Rest(double seconds)
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"rest-{Steps.Length}");
        Follow(_plan.Wait(Pause(seconds)._next, id: id));
        return this;
    }

    /// <summary>Adds the remaining rollout steps up to and including <c>upTo</c>.</summary>
    public Script RollOut(string upTo = RolloutAction.RotateRaft)
    {
        foreach (var action in RolloutAction.InOrder[_rolloutSteps..(RolloutAction.InOrder.IndexOf(upTo) + 1)])
            Take(action);
        return this;
    }

    /// <summary>Adds a single rollout or key lifecycle step.</summary>
    public Script Take(string action)
    {
        _rolloutSteps++;
        Follow(SkipsRollout ? _plan.Wait(_next, id: action) : _plan.Take(action, _next));
        return this;
    }

    /// <summary>
    /// Adds a post-rollout step that rotates to a key or retires it. A retirement includes the necessary rewrites.
    /// </summary>
    public Script Take(string action, uint key)
    {
        Follow(_plan.Take(action, _next, id: string.Create(CultureInfo.InvariantCulture, $"{action}-{key}"), key: key));
        return this;
    }

    /// <summary>Injects a fault into all targets at once, and heals it after the given time.</summary>
    public Script Do(Fault fault, double seconds, params ImmutableArray<string> targets) => End(Begin(fault, targets), seconds);

    /// <summary>Injects a fault that stays active during the following steps.</summary>
    /// <returns>Its id, for <see cref="End"/>.</returns>
    public string Begin(Fault fault, params ImmutableArray<string> targets)
    {
        var id = AddBegin(fault, targets, _next);
        Follow(id);
        return id;
    }

    /// <summary>Heals a fault the given number of seconds after the previous step.</summary>
    public Script End(string fault, double seconds = 0)
    {
        Pause(seconds);
        Follow(_plan.Heal(fault, _next));
        return this;
    }

    /// <summary>Captures the disks of the nodes that a fault has just stopped or cut off.</summary>
    internal void Capture(string fault, string label) => _plan.Capture(fault, new Trigger { After = [fault] }, label);

    /// <summary>
    /// Adds the next rollout step, and a fault that starts <c>after</c> seconds into it. The following step waits for
    /// both.
    /// </summary>
    public Script RollOutAmid(Fault fault, double after, double seconds, params ImmutableArray<string> targets)
    {
        var action = RolloutAction.InOrder[_rolloutSteps];
        RollOut(action);
        var id = AddBegin(fault, targets, new Trigger { During = action, Delay = TimeSpan.FromSeconds(after) });
        _next = new Trigger { After = [id] };
        End(id, seconds);
        _next = _next with { After = [action, .. _next.After] };
        return this;
    }

    /// <summary>Adds a final wait step if the script ends with a pending wait condition.</summary>
    internal void Finish()
    {
        if (!_next.After.IsEmpty && (_next.WaitsForCluster || _next.Delay > TimeSpan.Zero))
            Rest(0);
    }

    private void Follow(string step) => _next = new Trigger { After = [step] };

    private string AddBegin(Fault fault, ImmutableArray<string> targets, Trigger when) =>
        _plan.Inject(fault with { Targets = targets }, when);
}
