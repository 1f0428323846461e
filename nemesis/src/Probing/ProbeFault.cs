using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Base class for faults that send test requests (probes) and record the responses. They need a healthy cluster, so
/// random plans exclude them.
/// </summary>
internal abstract record ProbeFault : NodeFault
{
    public override ImmutableArray<Witness> Witnesses() => [Prober.Witness];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, TimeSpan.Zero, RebuildTime);

    protected sealed override Task<string?> HurtAsync(
        FaultScene scene, string node, CancellationToken cancellationToken) =>
        new Prober(scene, Name, scene.Node(node), cancellationToken).RunAsync(ProbeAsync);

    protected abstract Task ProbeAsync(Prober prober);
}
