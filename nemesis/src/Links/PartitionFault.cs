using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Links;

/// <summary>
/// Base class for faults that partition the targets from the other nodes. Healing reports how much traffic was blocked.
/// </summary>
internal abstract record PartitionFault : LinkFault
{
    private BlockedTraffic? _before;

    /// <summary>The direction of the dropped traffic relative to the targets, or null for both.</summary>
    protected virtual LinkDirection? Lost => null;

    public override ImmutableArray<Witness> Witnesses() => [LinkWitness.Cut];

    public sealed override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        _before = BlockedTraffic.By(scene.Cluster.Network);
        await Task.WhenAll(Links(scene).Select(link => scene.NetworkOf(this).CutAsync(link.From, link.To, cancellationToken)));
        return Lost is { } direction
            ? $"{(direction == LinkDirection.Inbound ? "inbound" : "outbound")} traffic is dropped"
            : null;
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        await Task.WhenAll(Links(scene).Select(link => scene.NetworkOf(this).HealAsync(link.From, link.To, cancellationToken)));
        return _before is { } before ? BlockedTraffic.By(scene.Cluster.Network).Since(before) : null;
    }

    private protected virtual IEnumerable<(string From, string To)> Links(FaultScene scene)
    {
        foreach (var (inside, outside) in scene.Border(Nodes))
        {
            if (Lost != LinkDirection.Inbound)
                yield return (inside, outside);
            if (Lost != LinkDirection.Outbound)
                yield return (outside, inside);
        }
    }
}
