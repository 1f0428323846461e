using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Fuzzes the leader with random invalid admin calls, recording every accepted call and the last rejection (D-140,
/// D-143).
/// </summary>
internal sealed record AdminRandom : Fault
{
    private const int MaxCalls = 100_000;
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);

    internal override FaultDescription Description => new()
    {
        Name = "admin-random",
        Group = FaultGroup.Admin,
        Summary = "Sends the leader hundreds of admin calls with random fields. It must reject each one.",
        Traits = FaultTraits.Sporadic,

        // Until the bootstrap, a node may legitimately accept a first key.
        After = RolloutAction.Bootstrap,
    };

    /// <summary>The number of calls, from 1 to 100,000.</summary>
    [JsonRequired]
    public int Calls
    {
        get;
        init => field = value is >= 1 and <= MaxCalls ? value : throw new PlanException($"calls must be from 1 to {MaxCalls}.");
    }

    public ulong Seed { get; init; }

    public override ImmutableArray<Witness> Witnesses() => [AdminWitness.LeaderReplied];

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [FaultTarget.Leader], Calls = 100 + chance.Random.Next(200), Seed = (ulong)chance.Random.Next(int.MaxValue) }, TimeSpan.Zero, TimeSpan.FromSeconds(0.5));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var leader = scene.Node(Nodes[0]);
        var calls = new RandomCalls(scene.Control, leader, new SeededRandom(Seed), Timeout(scene));
        GrpcException? last = null;
        for (var made = 0; made < Calls && !Refusal.IsUnanswered(last); made++)
        {
            var (what, send) = calls.Next();
            if (await Refusal.OfAsync(send, cancellationToken) is { } refusal)
                last = refusal;
            else
                scene.Evidence.Forbidden(leader, what, null);
        }

        if (last is not null)
            scene.Evidence.Forbidden(leader, string.Create(CultureInfo.InvariantCulture, $"the last of {Calls} random calls"), last);
        return null;
    }

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    private static TimeSpan Timeout(FaultScene scene) => scene.Profile.ScaleTimeout(CallTimeout);
}
