using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Restarts a node with <c>--encryption-rotate-on-startup</c> and makes it leader, then restarts it without the flag.
/// </summary>
internal sealed record RotateOnStartup : NodeFault
{
    private const ulong LeastEntries = 20;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    internal override FaultDescription Description => new()
    {
        Name = "rotate-on-startup",
        Group = FaultGroup.Keys,
        Summary = "Restarts a node with --encryption-rotate-on-startup and makes it the leader. It must rotate both "
            + "data keys.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.RunsAlone | FaultTraits.RotatesKeys | FaultTraits.OnlyByName
            | FaultTraits.Restarts | FaultTraits.TransfersLeadership,

        // Before the rollout's last rotation, the node would take key ids that the rollout needs.
        After = RolloutAction.RotateRaft,
        Proof = new("startup-rotation-skipped"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.KeysRotated, "the active keys did not change")];

    public override Obstacle? ObstacleIn(NodeAbilities node) =>
        node.RotatesOnStartup
            ? null
            : new Obstacle("the node has no --encryption-rotate-on-startup", "test a newer build");

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [chance.Follower()] }, chance.Seconds(1, 2), RestartTime * 2);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        var before = await ActiveKeysAsync(scene, victim, cancellationToken);
        if (await ChangedStart.RestartAsync(scene, victim, new StartChange { RotatesOnStartup = true }, cancellationToken) is { } trouble)
            return trouble;
        var after = await WaitAsync();
        if (!AreNew(after) && await scene.ReadPositionAsync(victim, cancellationToken) is { Leads: true } first)
        {
            // Only a node that leads and commits throughout another wait has had every chance.
            after = await WaitAsync();
            if (after.Intersect(before).Any()
                && await scene.ReadPositionAsync(victim, cancellationToken) is { Leads: true } last
                && last.Term == first.Term && last.Applied > first.Logged + LeastEntries)
            {
                Record(ProbeResult.Refused, $"it led for {last.Applied - first.Applied} entries, and key "
                    + $"{after.Intersect(before).First()} is still active");
            }
        }

        if (AreNew(after))
            Record(ProbeResult.Accepted, "both keys are new");
        EffectWitness.Record(scene, this, node, Effect.KeysRotated, AreNew(after) ? after.Length : 0);
        return $"active keys: {string.Join(" and ", after)}";

        Task<uint[]> WaitAsync() => Repeat.UntilAsync(
            LeadAndAskAsync, AreNew, Pause, scene.Profile.ScaleTimeout(Timeout * 2), scene.Time, cancellationToken);

        void Record(ProbeResult result, string answer) => scene.Evidence.Observed(
            Name, victim, new ProbeAnswered(result, answer) { Probe = Probes.StartupRotation.Name });

        // A node that has just started may need several transfers, or lose the leadership before it has rotated.
        async Task<uint[]> LeadAndAskAsync(CancellationToken stop)
        {
            await Leadership.MakeLeaderAsync(scene, victim, stop);
            return await ActiveKeysAsync(scene, victim, stop);
        }

        bool AreNew(uint[] keys) => before.Length > 0 && keys.Length > 0 && !keys.Intersect(before).Any();
    }

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        ChangedStart.RestartAsync(scene, scene.Node(node), new StartChange(), cancellationToken);

    /// <summary>Returns the node's active storage and Raft key ids, or an empty array if the call fails.</summary>
    private static async Task<uint[]> ActiveKeysAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        try
        {
            var state = await scene.Control.GetSidecarStateAsync(node, Timeout, cancellationToken);
            return [state.ActiveStorageId, state.ActiveRaftId];
        }
        catch (GrpcException)
        {
            return [];
        }
    }
}
