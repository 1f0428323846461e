using System.Collections.Immutable;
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

    /// <summary>The fault that gives a node the next KEK beside its own; null if the node knows only one.</summary>
    public Fault? SecondKek { get; init; }

    /// <summary>The workloads whose final reads cannot finish after a node's clock was far ahead. They get no clock faults.</summary>
    public ImmutableArray<string> NeedRightClocks { get; init; } = [];

    /// <summary>The fault that only pauses a node, if it is on offer.</summary>
    internal Fault? Pause => Faults.FirstOrDefault(fault => fault is { StopsNodes: true, RestartsNodes: false });

    /// <summary>The fault that only breaks a node's connections, if it is on offer.</summary>
    internal Fault? Reset => Faults.FirstOrDefault(fault => fault.Name == "reset");

    /// <summary>The fault that only kills a node, if it is on offer.</summary>
    internal Fault? Kill => Faults.FirstOrDefault(fault => fault is { IsEssential: true, RestartsNodes: true });
}
