using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Gives the Raft groups different leaders, and tries a write to every group through every node. If some fail, it gathers
/// the leaders on one node and tries again, which tells whether their placement was the reason.
/// </summary>
internal sealed record ScatterLeaders : NodeFault
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    internal override FaultDescription Description => new()
    {
        Name = "scatter-leaders",
        Group = FaultGroup.Process,
        Summary = "With several Raft groups, gives them different leaders. Every node must still accept writes to "
            + "every group.",
        Traits = FaultTraits.RunsAlone | FaultTraits.TransfersLeadership | FaultTraits.ScattersLeaders
            | FaultTraits.InEveryPlan,
        Proof = new("one-leader-required"),
    };

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.LeadersApart, "the leaders did not stay apart")];

    public override Obstacle? ObstacleWith(PlanSettings settings) => SeveralGroups.Require(settings);

    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [FaultTarget.Leader] }, TimeSpan.Zero);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var groups = new GroupLeaders(scene.Cluster, scene.Control);
        if (!await RepeatAsync(scene, groups.TryScatterAsync, cancellationToken))
            return null;
        var leaders = await groups.FindAsync(cancellationToken);
        var refused = await FindRefusingAsync(scene, cancellationToken);
        var later = await groups.FindAsync(cancellationToken);
        if (!refused.IsEmpty && (leaders.Contains(null) || !leaders.SequenceEqual(later)))
            return "a leader changed during the writes";

        bool? servedTogether = refused.IsEmpty || !await RepeatAsync(scene, groups.TryGatherAsync, cancellationToken)
            ? null
            : (await FindRefusingAsync(scene, cancellationToken)).IsEmpty
                && await RefusesAgainAsync(scene, groups, cancellationToken);
        scene.Evidence.Observed(Name, scene.Node(node), new GroupsProbed(refused, servedTogether));
        EffectWitness.Record(scene, this, node, Effect.LeadersApart, refused.IsEmpty || servedTogether == true ? 1 : 0);
        return null;
    }

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);

    /// <summary>
    /// Scatters the leaders again and checks whether writes still fail, to rule out a transient cause.
    /// </summary>
    private static async Task<bool> RefusesAgainAsync(
        FaultScene scene, GroupLeaders groups, CancellationToken cancellationToken)
    {
        var refuses = await RepeatAsync(scene, groups.TryScatterAsync, cancellationToken)
            && !(await FindRefusingAsync(scene, cancellationToken)).IsEmpty;
        return await RepeatAsync(scene, groups.TryGatherAsync, cancellationToken) && refuses;
    }

    private static async Task<ImmutableArray<int>> FindRefusingAsync(
        FaultScene scene, CancellationToken cancellationToken)
    {
        var groups = Enumerable.Range(1, scene.Cluster.Groups).ToList();
        var timeout = scene.Profile.ScaleTimeout(WriteTimeout);
        var served = await Task.WhenAll(groups.Select(WriteThroughAllAsync));
        return [.. groups.Where(group => served[group - 1].Contains(false))];

        Task<bool[]> WriteThroughAllAsync(int group) => Task.WhenAll(scene.Cluster.Nodes.Select(node =>
            RepeatAsync(scene, stop => scene.Control.TryWriteAsync(node, group, timeout, stop), cancellationToken)));
    }

    private static Task<bool> RepeatAsync(
        FaultScene scene, Func<CancellationToken, Task<bool>> attempt, CancellationToken cancellationToken) =>
        Repeat.UntilAsync(attempt, Pause, scene.Profile.ScaleTimeout(Timeout), scene.Time, cancellationToken);
}
