using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Enables the Raft envelope before the storage envelope, which spec §8 allows but a plan's fixed step order does not.
/// </summary>
internal sealed record EarlyRaftCutover : ProbeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "early-raft-cutover",
        Group = FaultGroup.Admin,
        Summary = "Takes the raft cutover before the storage cutover, which the design allows.",
        Traits = FaultTraits.OnlyByName | FaultTraits.MayTakeStep,
        After = RolloutAction.Bootstrap,
        Proof = new("epoch-needs-storage-envelope"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.CallAnswered, "the cutover was not acknowledged")];

    public override Obstacle? ObstacleWith(PlanSettings settings) =>
        settings.GroupCount == 1 ? null : new Obstacle("the raft cutover needs one Raft group", "leave out --groups");

    public override Episode PlanEpisode(Chance chance) => base.PlanEpisode(chance) with { Behind = After };

    protected override async Task ProbeAsync(Prober prober)
    {
        var sidecar = await SidecarKeys.ReadAsync(await prober.FindLeaderAsync(), prober.Stop);
        if (sidecar is not { StorageEnvelopeActive: false, RaftCutover: 0 })
            throw new TimeoutException("it must come between the bootstrap and the first cutover");
        var answer = await prober.RepeatAsync(
            async () => await prober.SendAsync(SendAsync, await prober.FindLeaderAsync()),
            answer => answer.Result == ProbeResult.Accepted);
        if (answer.Result != ProbeResult.Accepted)
            throw new TimeoutException(answer.Answer);
        EffectWitness.Record(prober.Scene, this, prober.Target.Id, Effect.CallAnswered);

        Task SendAsync(INode leader) => prober.SendStepAsync(RolloutAction.EnableRaftEnvelope, leader);
    }
}
