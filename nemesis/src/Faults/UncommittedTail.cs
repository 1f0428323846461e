using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Partitions the leader and sends it a burst of writes, leaving an uncommitted tail too long to repair with one
/// message. Normal clients wait for replies and so add few entries.
/// </summary>
internal sealed record UncommittedTail : LinkFault
{
    private const int Writes = 300, LeastTail = 50;

    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "uncommitted-tail",
        Group = FaultGroup.Network,
        Summary = "Partitions the leader and sends it hundreds of writes at once. After the election it must replace "
            + "them all by its successor's entries.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.DrawnLast | FaultTraits.RunsAlone | FaultTraits.Sporadic
            | FaultTraits.Disables,
        Proof = FaultProof.None,
    };

    public override ImmutableArray<Witness> Witnesses() =>
    [
        EffectWitness.Of(Effect.UncommittedTail, $"it had fewer than {LeastTail} uncommitted entries"),
        RaftWitness.OtherLeaderElected,
        LinkWitness.Cut,
    ];

    public override bool IsUsualWith(PlanSettings settings) => settings is { Nodes: > 2, GroupCount: 1 };

    public override Episode PlanEpisode(Chance chance) => new(
        [new(this with { Targets = [FaultTarget.Leader] }, TimeSpan.Zero, chance.Seconds(4.6, 5.4)) { Entries = 20 }],
        TimeSpan.FromSeconds(1));

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var node = scene.Node(Nodes[0]);
        await ChangeLinksAsync(scene, scene.NetworkOf(this).CutAsync, cancellationToken);
        await Task.WhenAll(Enumerable.Range(0, Writes)
            .Select(_ => scene.Control.TimeWriteAsync(node, WriteTimeout, cancellationToken)));
        if (await scene.ReadPositionAsync(node, cancellationToken) is { } log
            && log.Logged >= log.Committed + LeastTail)
        {
            EffectWitness.Record(scene, this, node.Id, Effect.UncommittedTail, (long)(log.Logged - log.Committed));
        }

        return null;
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        await ChangeLinksAsync(scene, scene.NetworkOf(this).HealAsync, cancellationToken);
        return null;
    }

    private Task ChangeLinksAsync(
        FaultScene scene, Func<string, string, CancellationToken, Task> change, CancellationToken stop) =>
        Task.WhenAll(scene.Border(Nodes).SelectMany(link =>
            (Task[])[change(link.Inside, link.Outside, stop), change(link.Outside, link.Inside, stop)]));
}
