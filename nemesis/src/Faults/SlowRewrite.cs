using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Starts a throttled rewrite of old values, so that later faults overlap it. Unthrottled, it takes hours in production
/// but only a moment in a test.
/// </summary>
internal sealed record SlowRewrite : NodeFault
{
    private const uint RowsPerSecond = 100;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    internal override FaultDescription Description => new()
    {
        Name = "slow-rewrite",
        Group = FaultGroup.Admin,
        Summary = "Starts a slow rewrite of old values and leaves it running, so that the next key operations and "
            + "faults meet it.",
        Traits = FaultTraits.OnlyByName | FaultTraits.Sporadic,
        After = RolloutAction.RotateRaft,
        OptionalCall = AdminCall.Rewrite,
        Proof = new("rewrite-ignores-rotation"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.RewriteUnderWay, "no node was in the middle of a rewrite")];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = NodeIds.All(chance.Nodes) }, TimeSpan.Zero);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        try
        {
            var progress = await Repeat.UntilAsync(
                stop => scene.Control.RewriteAsync(scene.Node(node), RowsPerSecond, Timeout, stop),
                reply => reply.Finished || reply.Rewritten > 0,
                Interval, Timeout, scene.Time, cancellationToken);
            if (!progress.Finished)
                EffectWitness.Record(scene, this, node, Effect.RewriteUnderWay, (long)progress.Rewritten);
            return null;
        }
        catch (GrpcException failure)
        {
            return $"{node} returned {failure.Status}: {failure.Message}";
        }
    }

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);
}
