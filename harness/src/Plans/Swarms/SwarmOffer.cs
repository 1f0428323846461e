using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>What a swarm plan may be made of on one node and machine.</summary>
/// <param name="Faults">The faults that can be injected.</param>
/// <param name="Workloads">The workloads that may be drawn.</param>
public sealed record SwarmOffer(ImmutableArray<Fault> Faults, ImmutableArray<string> Workloads)
{
    /// <summary>The workloads that every plan has.</summary>
    public ImmutableArray<string> StandingWorkloads { get; init; } = [];

    /// <summary>The admin calls that the node lacks.</summary>
    public ImmutableSortedSet<string> UnimplementedCalls { get; init; } = [];

    /// <summary>The flags that the node has, without dashes.</summary>
    public ImmutableSortedSet<string> Flags { get; init; } = [];

    /// <summary>The fault that gives a node the next KEK beside its own; null if the node knows only one.</summary>
    public Fault? SecondKek { get; init; }

    /// <summary>The workloads whose final reads cannot finish after a node's clock was far ahead. They get no clock faults.</summary>
    public ImmutableArray<string> NeedRightClocks { get; init; } = [];

    /// <summary>The fault that restarts a node with the next KEK alone.</summary>
    public Fault? OnlyNextKek { get; init; }

    /// <summary>The fault that makes its target the leader.</summary>
    public Fault? MakeLeader { get; init; }

    /// <summary>The fault that leaves a rewrite running.</summary>
    public Fault? SlowRewrite { get; init; }

    /// <summary>The faults that upgrade a node and roll it back.</summary>
    public ImmutableArray<Fault> Builds { get; init; } = [];

    /// <summary>The key services that the node takes and this machine can start.</summary>
    public ImmutableArray<KeyServiceKind> KeyServices { get; init; } = [];

    /// <summary>The workloads that write to every Raft group, and across groups.</summary>
    public ImmutableArray<string> GroupWorkloads { get; init; } = [];

    /// <summary>The fault that only pauses a node, if it is on offer.</summary>
    internal Fault? Pause =>
        Faults.FirstOrDefault(fault => fault is { StopsNodes: true, RestartsNodes: false, RunsAlone: false });

    /// <summary>The fault that only breaks a node's connections, if it is on offer.</summary>
    internal Fault? Reset => Faults.FirstOrDefault(fault => fault.Name == "reset");

    /// <summary>The fault that only kills a node, if it is on offer.</summary>
    internal Fault? Kill => Faults.FirstOrDefault(fault => fault.Name == "kill");

    /// <summary>
    /// Makes a node lead that has rebuilt its state, from its disk or a snapshot; null for other faults. A follower
    /// forwards reads, so clients see its state only then.
    /// </summary>
    internal Episode? PlanLead(DraftFault victim) =>
        MakeLeader is not null
        && victim.Fault is { Targets.Length: 1 } and ({ RestartsNodes: true } or { ForcesSnapshot: true })
            ? Episode.Of(MakeLeader with { Targets = [FaultTarget.SameAs(victim.Id)] }, TimeSpan.Zero)
            : null;
}
