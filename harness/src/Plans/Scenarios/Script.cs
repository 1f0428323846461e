using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Scenarios;

/// <summary>Writes a plan in which one thing happens after the other: each step waits for the one before it, however that went.</summary>
/// <param name="nodes">How many nodes the cluster has.</param>
/// <param name="seed">What the script draws from.</param>
public sealed class Script(int nodes, ulong seed)
{
    /// <summary>Enough values for every later search to have found something in the clear.</summary>
    private const int WarmUp = 60;

    private readonly PlanBuilder _plan = new();
    private Trigger _next = new() { Entries = WarmUp };
    private int _rolloutSteps;

    /// <summary>Whether steps of the rollout only wait for their triggers.</summary>
    internal bool SkipsRollout { get; init; }

    public SeededRandom Random { get; } = new(seed);

    /// <summary>The seed itself, which chooses among a scenario's variants.</summary>
    public ulong Seed { get; } = seed;

    /// <summary>The ids of all nodes.</summary>
    public ImmutableArray<string> Everyone { get; } = [.. Clusters.NodeIds.All(nodes)];

    /// <summary>What was written so far.</summary>
    public ImmutableArray<Step> Steps => _plan.Steps;

    /// <summary>The kinds of faults in it.</summary>
    public ImmutableArray<string> Faults => PlanBuilder.ListFaults(Steps);

    /// <summary>What follows waits this much longer, in seconds.</summary>
    public Script Pause(double seconds)
    {
        _next = _next with { Delay = _next.Delay + TimeSpan.FromSeconds(seconds) };
        return this;
    }

    /// <summary>What follows waits until the log has grown by so many entries more.</summary>
    public Script Grow(int entries)
    {
        _next = _next with { Entries = _next.Entries + entries };
        return this;
    }

    /// <summary>What follows waits until one of the nodes that run leads: after the leader was stopped, another one.</summary>
    public Script Elect()
    {
        _next = _next with { Leader = true };
        return this;
    }

    /// <summary>What follows waits until a leader that has lost its quorum has stepped down.</summary>
    public Script WaitForStepDown()
    {
        _next = _next with { NoLeader = true };
        return this;
    }

    /// <summary>What follows waits until every running node has a snapshot that covers all that came before.</summary>
    public Script WaitForSnapshot()
    {
        _next = _next with { Snapshot = true };
        return this;
    }

    /// <summary>Clients work undisturbed for so many seconds, even if no step follows.</summary>
    public Script Rest(double seconds)
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"rest-{Steps.Length}");
        Follow(_plan.Wait(Pause(seconds)._next, id: id));
        return this;
    }

    /// <summary>Takes steps of the rollout, one after the other, up to this one.</summary>
    public Script RollOut(string upTo = RolloutAction.RotateRaft)
    {
        foreach (var action in RolloutAction.InOrder[_rolloutSteps..(RolloutAction.InOrder.IndexOf(upTo) + 1)])
            Take(action);
        return this;
    }

    /// <summary>Takes a single step, such as one of <see cref="RolloutAction.Afterwards"/> behind the whole rollout.</summary>
    public Script Take(string action)
    {
        _rolloutSteps++;
        Follow(SkipsRollout ? _plan.Wait(_next, id: action) : _plan.Take(action, _next));
        return this;
    }

    /// <summary>
    /// After the rollout, rotates to a key or retires it. A retirement makes the rewrites that it needs.
    /// </summary>
    public Script Take(string action, uint key)
    {
        Follow(_plan.Take(action, _next, id: string.Create(CultureInfo.InvariantCulture, $"{action}-{key}"), key: key));
        return this;
    }

    /// <summary>A fault from its begin to its end; several targets are hurt at once.</summary>
    public Script Do(Fault fault, double seconds, params ImmutableArray<string> targets) => End(Begin(fault, targets), seconds);

    /// <summary>A fault begins and goes on while other things happen.</summary>
    /// <returns>Its id, for <see cref="End"/>.</returns>
    public string Begin(Fault fault, params ImmutableArray<string> targets)
    {
        var id = AddBegin(fault, targets, _next);
        Follow(id);
        return id;
    }

    /// <summary>Ends a fault after what came before it, and after so many seconds more.</summary>
    public Script End(string fault, double seconds = 0)
    {
        Pause(seconds);
        Follow(_plan.Heal(fault, _next));
        return this;
    }

    /// <summary>Takes the next step of the rollout with a fault that begins so many seconds after its first call; what follows waits for both.</summary>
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

    /// <summary>Gives a wait that no step follows a step of its own.</summary>
    internal void Finish()
    {
        if (!_next.After.IsEmpty && (_next.WaitsForCluster || _next.Delay > TimeSpan.Zero))
            Rest(0);
    }

    private void Follow(string step) => _next = new Trigger { After = [step] };

    private string AddBegin(Fault fault, ImmutableArray<string> targets, Trigger when) =>
        _plan.Inject(fault with { Targets = targets }, when);
}
