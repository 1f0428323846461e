using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Stops client requests to the target nodes. If the target is the leader, all writes are forwarded; if it is every
/// node, only internal entries reach the log.
/// </summary>
internal sealed record Idle : Fault
{
    private const int Resets = 4;

    private long _heldBefore;

    internal override FaultDescription Description => new()
    {
        Name = "idle",
        Group = FaultGroup.Clients,
        Summary = "Stops sending client requests to a node for a while. If it is the leader, every write is forwarded.",
        Traits = FaultTraits.Sporadic,
        Proof = new("lease-entries-clear"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.ClientsHeld, "no client request was held back", WitnessMoment.Healed)];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Leader] }, chance.Seconds(1, 3));

    /// <summary>
    /// Plans connection resets while all requests are forwarded to the leader, to provoke duplicate writes, as in the
    /// duplicate-forward scenario.
    /// </summary>
    public override Episode? PlanTogether(Chance chance, ImmutableArray<Fault> wanted)
    {
        if (chance.Nodes == 1 || wanted.OfType<Reset>().FirstOrDefault() is not { } reset)
            return null;
        var idle = PlanEpisode(chance).Parts[0];
        var resets = Enumerable.Range(1, Resets).Select(number => new EpisodePart(reset with { Targets = [FaultTarget.SameAs("")] }, idle.Lasts * number / (Resets + 1), TimeSpan.Zero));
        return new Episode([idle, .. resets], TimeSpan.Zero);
    }

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        _heldBefore = Nodes.Sum(scene.Clients.TimesHeld);
        scene.Clients.Hold(Nodes);
        return await scene.DrainAsync(Nodes, cancellationToken) ? null : "some requests are still open";
    }

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        EffectWitness.Record(scene, this, Nodes[0], Effect.ClientsHeld, Nodes.Sum(scene.Clients.TimesHeld) - _heldBefore);
        scene.Clients.Release(Nodes);
        return Task.FromResult<string?>(null);
    }
}
