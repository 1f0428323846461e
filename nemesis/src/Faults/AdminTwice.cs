using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Sends one rollout step twice concurrently with different keys, then repeats it. It must take effect only once (H-05,
/// D-145, D-160, D-185), which a check made only before proposing does not ensure.
/// </summary>
internal sealed record AdminTwice : AdminFault
{
    internal override FaultDescription Description => new()
    {
        Name = "admin-twice",
        Group = FaultGroup.Admin,
        Summary = "Sends the same rollout step twice concurrently, then once more. It must take effect only once.",
        Traits = FaultTraits.Sporadic | FaultTraits.MayTakeStep | FaultTraits.NeedsEncryption,
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.CallAnswered, "neither call got a response")];

    protected override async Task<string> MisuseAsync(FaultScene scene, INode leader, PreparedCall call, CancellationToken cancellationToken)
    {
        var timeout = scene.Profile.ScaleTimeout(Limit);
        var other = call.BringsKeys ? await scene.Rollout.Another.PrepareAsync(call.Action, leader, timeout, cancellationToken) : call;
        var refusals = await Task.WhenAll(
            AskAsync(call, leader, timeout, cancellationToken),
            AskAsync(other, leader, timeout, cancellationToken));
        EffectWitness.Record(scene, this, leader.Id, Effect.CallAnswered, refusals.Count(refusal => !Refusal.IsUnanswered(refusal)));
        if (call.BringsKeys)
            scene.Evidence.Forbidden(leader, $"{call.Action} twice at once, with different keys", refusals.FirstOrDefault(refusal => refusal is not null));
        return $"{string.Join("; ", refusals.Select(refusal => refusal is null ? "ok" : $"{refusal.Status}: {refusal.Message}"))}; again: {await SendAsync(call, leader, timeout, cancellationToken)}";
    }

    private static Task<GrpcException?> AskAsync(PreparedCall call, INode leader, TimeSpan timeout, CancellationToken cancellationToken) =>
        Refusal.OfAsync(stop => call.Send(leader, timeout, stop), cancellationToken);
}
