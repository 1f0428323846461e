using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>Such a node would pass the capability gate, and then store cleartext.</summary>
internal sealed record PartialFlags : FlaglessFault
{
    public override string Name => "partial-flags";

    public override string Group => "keys";

    public override string Summary =>
        "Before the bootstrap, lets a node lead that has a KEK and a sidecar path, but no --encryption-enabled. It "
        + "must not claim to be capable, and must refuse every mutating call.";

    public override FaultTraits Traits => FaultTraits.OnlyByName | FaultTraits.TransfersLeadership;

    protected override ImmutableArray<string> Without => [EncryptionFlags.Enabled];

    public override ImmutableArray<Witness> Witnesses() => [Prober.Witness];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, TimeSpan.Zero, RestartTime) with
        {
            Behind = RolloutAction.ConfirmCapability,
        };

    protected override Task<string?> TryAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        new Prober(scene, Name, scene.Node(node), cancellationToken).RunAsync(ProbeAsync);

    private static async Task ProbeAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        Func<INode, Task>[] calls =
        [
            node => scene.Control.RegisterWriterAsync(node, 1, node.Id, prober.Timeout, stop),
            node => prober.SendStepAsync(RolloutAction.EnableStorageEnvelope, node),
            node => prober.SendStepAsync(RolloutAction.EnableRaftEnvelope, node),
            node => prober.SendStepAsync(RolloutAction.Bootstrap, node),
        ];
        foreach (var call in calls)
            prober.Record(
                target, Probes.PartialFlags, await prober.AsLeaderAsync(() => prober.SendAsync(call, target)));
        var report = await scene.Control.GetCapabilityAsync(target, prober.Timeout, stop);
        var claim = report.EncryptionCapable ? "capable" : "not capable";
        prober.Record(target, Probes.Capability, new(ProbeResult.Accepted, claim) { Expected = "not capable" });
        await Leadership.FollowAsync(scene, target, stop);
    }
}
