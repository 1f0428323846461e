using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Makes the key service unreachable, slow or denying for all nodes. A starting node must refuse unless the service is
/// only slow. Running nodes may wait or halt, but must not store cleartext and must recover.
/// </summary>
internal sealed record KeyServiceOutage : Fault
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// How long to wait for key service clients to give up. Vault's and AWS's Go clients retry for at most 4.5 s and 6
    /// s.
    /// </summary>
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(8);

    internal override FaultDescription Description => new()
    {
        Name = "key-service-outage",
        Group = FaultGroup.Keys,
        Summary = "With --kek-service, makes the service unreachable, slow or denying, during a start or a rotation. "
            + "No node may fall back to cleartext.",
        Traits = FaultTraits.RunsAlone | (Restarts ? FaultTraits.Restarts : FaultTraits.None) | FaultTraits.InEveryPlan,
        After = RolloutAction.Bootstrap,
        Proof = new("key-service-fails-open"),
    };

    public KeyServiceState State { get; init; } = KeyServiceState.Down;

    /// <summary>
    /// Whether the target is restarted during the outage. Otherwise the outage must overlap a key rotation to have an
    /// effect.
    /// </summary>
    public bool Restarts { get; init; }

    public override ImmutableArray<Witness> Witnesses() =>
    [
        State == KeyServiceState.Slow
            ? EffectWitness.Of(Effect.KeyServiceCalled, "no node called the key service", WitnessMoment.Healed)
            : EffectWitness.Of(Effect.KeyServiceFailed, "no call to the key service failed", WitnessMoment.Healed),
    ];

    public override Obstacle? ObstacleWith(PlanSettings settings) =>
        settings.KekService is null ? new Obstacle("it needs a key service", "add --kek-service vault") : null;

    public override Episode PlanEpisode(Chance chance) => Episode.Of(
        this with
        {
            Targets = [chance.AnyNode()],
            Restarts = true,
            State = chance.Random.Pick<KeyServiceState>(
                [KeyServiceState.Down, KeyServiceState.Slow, KeyServiceState.Denied]),
        },
        chance.Seconds(0.5, 1),
        TimeSpan.FromSeconds(4));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var (victim, how) = (scene.Node(Nodes[0]), State.ToString().ToLowerInvariant());
        scene.Cluster.KeyService!.State = State;
        if (State != KeyServiceState.Slow)
        {
            foreach (var node in scene.Cluster.Nodes.Where(node => !Restarts || node != victim))
                scene.Keeper.Excuse(node);
        }

        if (!Restarts)
            return how;
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        if (State == KeyServiceState.Slow)
            await scene.Keeper.BringBackAsync(victim, StartTimeout, cancellationToken);
        else
            await scene.Keeper.TryStartAsync(
                victim, StartReason.NoKeyService, how, new StartChange(), cancellationToken);
        return how;
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var service = scene.Cluster.KeyService!;
        await Repeat.UntilAsync(
            _ => Task.FromResult(service.Affected > 0), Pause, scene.Profile.ElectionTimeout(CallTimeout), scene.Time, cancellationToken);
        try
        {
            // A call has failed only when its client has stopped retrying. A start has been awaited already.
            if (State != KeyServiceState.Slow && !Restarts && service.Affected > 0)
                await Task.Delay(State == KeyServiceState.Down ? RetryTime : Pause, scene.Time, cancellationToken);
            var effect = State == KeyServiceState.Slow ? Effect.KeyServiceCalled : Effect.KeyServiceFailed;
            EffectWitness.Record(scene, this, Nodes[0], effect, service.Affected);
        }
        finally
        {
            service.State = KeyServiceState.Up;
        }

        var run = await Task.WhenAll(
            scene.Cluster.Nodes.Select(node => scene.Keeper.BringBackAsync(node, StartTimeout, cancellationToken)));
        return run.Contains(false) ? "not every node is running yet" : null;
    }
}
