using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Tests.Fakes;

/// <summary>Kills its nodes and starts them again.</summary>
internal sealed record FakeKill : Fault
{
    internal override FaultDescription Description => new()
    {
        Name = "kill",
        Group = "nodes",
        Summary = "A node is killed.",
        Traits = FaultTraits.Stops,
    };

    internal bool WipesSidecar { get; init; }

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()] }, chance.Seconds(1, 2), TimeSpan.FromSeconds(1));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        foreach (var node in Nodes)
        {
            await scene.Node(node).KillAsync(cancellationToken);
            if (WipesSidecar && await scene.Node(node).ReadSidecarAsync(cancellationToken) is { } sidecar)
            {
                var tampering = new Tampering(StartReason.WipedSidecar, sidecar);
                await scene.Keeper.TamperAsync(scene.Node(node), tampering, null, cancellationToken);
            }
        }

        return null;
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        foreach (var node in Nodes)
            await scene.Keeper.BringBackAsync(scene.Node(node), TimeSpan.FromSeconds(5), cancellationToken);
        return null;
    }
}
