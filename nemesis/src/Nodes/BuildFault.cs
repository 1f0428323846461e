using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Base class for faults that switch a node between the previous build and the build under test.</summary>
internal abstract record BuildFault : NodeFault
{
    public override ImmutableArray<Witness> Witnesses()
    {
        var changed = EffectWitness.Of(Effect.BuildChanged, "it already ran that build");
        return
        [
            changed with
            {
                ObserveAsync = async (trace, stop) => await changed.ObserveAsync(trace, stop) with
                {
                    Caveat =
                        trace.Scene.Cluster.HasOtherBuild ? null : "both builds were the same one: give --upgrade-from",
                },
            },
        ];
    }

    public override Obstacle? ObstacleWith(PlanSettings settings) =>
        settings.Upgrades ? null : new Obstacle("it needs two builds", "add --upgrade-from");

    private protected async Task<string?> ChangeAsync(
        FaultScene scene, string node, bool toPrevious, CancellationToken cancellationToken)
    {
        if (scene.Node(node).IsOnPreviousBuild == toPrevious)
            return null;
        var trouble = await ChangedStart.RestartAsync(
            scene, scene.Node(node), new StartChange { OnPreviousBuild = toPrevious }, cancellationToken);
        EffectWitness.Record(scene, this, node, Effect.BuildChanged);
        return trouble;
    }
}
