using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Checks that a leader with only some encryption flags reports itself incapable and rejects mutating calls. Otherwise
/// it could pass the capability check and store cleartext.
/// </summary>
internal sealed record PartialFlags : FlaglessFault
{
    internal override FaultDescription Description => new()
    {
        Name = "partial-flags",
        Group = FaultGroup.Keys,
        Summary = "Before the bootstrap, lets a node lead that lacks some of the three encryption flags. It must not "
            + "claim to be capable, and must refuse every mutating call.",
        Traits = FaultTraits.OnlyByName | FaultTraits.TransfersLeadership | FaultTraits.Restarts
            | FaultTraits.NeedsEncryption,
        Proof = new("partial-flags-mutate"),
    };

    /// <summary>
    /// The comma-separated encryption flags to omit. The KEK flag cannot be omitted alone, since the node would not
    /// start.
    /// </summary>
    public string Way { get; init => field = Variant.Check(value, Every); } = Flags.Enabled;

    public static ImmutableArray<string> Every { get; } =
    [
        Flags.Enabled,
        Flags.SidecarPath,
        $"{Flags.Enabled},{Flags.KekFile}",
        $"{Flags.Enabled},{Flags.SidecarPath}",
        string.Join(',', EncryptionFlags.All),
    ];

    protected override ImmutableArray<string> Without => [.. Way.Split(',')];

    public override ImmutableArray<Witness> Witnesses() => [Prober.Witness];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, TimeSpan.Zero, RestartTime) with
        {
            Behind = RolloutAction.ConfirmCapability,
        };

    protected override Task<string?> TryAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        new Prober(scene, Name, scene.Node(node), cancellationToken).RunAsync(ProbeAsync);

    private async Task ProbeAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;

        // Without a sidecar path a node does not report its id, and a call without one would be refused for that.
        var self = new WriterRegistryEntry { FullNodeId = FullNodeId.Of(target.Id) };
        Func<INode, Task>[] calls =
        [
            node => scene.Control.RegisterWriterAsync(node, 1, node.Id, prober.Timeout, stop),
            node => new EncryptionAdmin(node.Admin).EnableStorageEnvelopeAsync(self, prober.Timeout, stop),
            node => new EncryptionAdmin(node.Admin).EnableRaftEnvelopeAsync(self, prober.Timeout, stop),
            node => prober.SendStepAsync(RolloutAction.Bootstrap, node),
        ];
        var (refusal, capability) = Without.Contains(Flags.SidecarPath)
            ? (OperatorProbes.CallWithoutPath, OperatorProbes.CapabilityWithoutPath)
            : (Probes.PartialFlags, Probes.Capability);
        foreach (var call in calls)
            prober.Record(target, refusal, await prober.AsLeaderAsync(() => prober.SendAsync(call, target)));
        var report = await scene.Control.GetCapabilityAsync(target, prober.Timeout, stop);
        var claim = report.EncryptionCapable ? "capable" : "not capable";
        prober.Record(target, capability, new(ProbeResult.Accepted, claim) { Expected = "not capable" });
        await Leadership.MakeFollowerAsync(scene, target, stop);
    }
}
