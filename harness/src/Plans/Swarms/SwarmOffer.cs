using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>The faults, workloads and features available to swarm plans for a given build and machine.</summary>
internal sealed record SwarmOffer(ImmutableArray<Fault> Faults, ImmutableArray<string> Workloads)
{
    /// <summary>The workloads that every plan has.</summary>
    public ImmutableArray<string> StandingWorkloads { get; init; } = [];

    /// <summary>The admin calls that the node lacks.</summary>
    public ImmutableSortedSet<string> UnimplementedCalls { get; init; } = [];

    /// <summary>The flags that the node has, without dashes.</summary>
    public ImmutableSortedSet<string> Flags { get; init; } = [];

    /// <summary>The fault that adds the replacement KEK to a node; null if the build supports only one KEK.</summary>
    public Fault? SecondKek { get; init; }

    /// <summary>The workloads whose final reads cannot finish after a node's clock was far ahead. They get no clock faults.</summary>
    public ImmutableArray<string> NeedRightClocks { get; init; } = [];

    /// <summary>The fault that restarts a node with only the replacement KEK.</summary>
    public Fault? OnlyNextKek { get; init; }

    /// <summary>The fault that makes its target the leader.</summary>
    public Fault? MakeLeader { get; init; }

    /// <summary>The fault that starts a slow background re-encryption of stored values.</summary>
    public Fault? SlowRewrite { get; init; }

    /// <summary>The faults that upgrade a node and roll it back.</summary>
    public ImmutableArray<Fault> Builds { get; init; } = [];

    /// <summary>The key services that the build supports and this machine can start.</summary>
    public ImmutableArray<KeyServiceKind> KeyServices { get; init; } = [];

    /// <summary>The workloads that write to every Raft group, and across groups.</summary>
    public ImmutableArray<string> GroupWorkloads { get; init; } = [];

    /// <summary>The plain pause fault; null if unavailable.</summary>
    internal Fault? Pause =>
        Faults.FirstOrDefault(fault => fault is { StopsNodes: true, RestartsNodes: false, RunsAlone: false });

    /// <summary>The connection reset fault; null if unavailable.</summary>
    internal Fault? Reset => Faults.FirstOrDefault(fault => fault.Name == "reset");

    /// <summary>The plain kill fault; null if unavailable.</summary>
    internal Fault? Kill => Faults.FirstOrDefault(fault => fault.Name == "kill");

    /// <summary>
    /// Plans a leadership transfer to a node that restarted or installed a snapshot; null for other faults. Followers
    /// forward reads, so clients see the node's state only when it leads.
    /// </summary>
    internal Episode? PlanLead(DraftFault victim) =>
        MakeLeader is not null
        && victim.Fault is { Targets.Length: 1 } and ({ RestartsNodes: true } or { ForcesSnapshot: true })
            ? Episode.Of(MakeLeader with { Targets = [FaultTarget.SameAs(victim.Id)] }, TimeSpan.Zero)
            : null;
}
