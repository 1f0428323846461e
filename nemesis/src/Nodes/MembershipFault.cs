using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Who belongs to the group changes, one node at a time. Where the others could not agree on it without the node, it stays a member, and that is told.</summary>
public abstract record MembershipFault : NodeFault
{
    private const int LeastNodes = 3;

    /// <summary>How long a node usually takes from an empty disk to a vote.</summary>
    protected static readonly TimeSpan RejoinTime = TimeSpan.FromSeconds(4);

    /// <summary>The same on a very busy machine.</summary>
    protected static readonly TimeSpan RejoinLimit = TimeSpan.FromSeconds(30);

    public override string Group => "membership";

    public sealed override bool WipesNodes => true;

    public override ImmutableArray<Witness> Witnesses() =>
    [
        ProcessWitness.EndedMeanwhile,
        ProcessWitness.Started(StartReason.Newcomer, WitnessMoment.Healed),
        RaftWitness.Rejoined,
    ];

    /// <summary>
    /// A node seals what it applies before its epoch is in the writer registry. If it lost its disk then, nobody would
    /// know of that epoch, and a node that follows the specification would use its nonces again (spec §5.5).
    /// </summary>
    private protected sealed override async Task PrepareAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        if (node.State == NodeState.Running && await node.ReadSidecarAsync(cancellationToken) is not null)
            await UsedEpochs.WaitForRegistrationAsync(scene, node, cancellationToken);
    }

    /// <summary>Removes the node, wipes it and adds it anew. Returns what is worth telling, or null.</summary>
    protected async Task<string?> ReplaceAsync(FaultScene scene, string node, bool asLearner, CancellationToken cancellationToken)
    {
        if (!CanSpare(scene, node))
            return null;
        var isMember = await scene.Keeper.ReplaceAsync(scene.Node(node), asLearner, RejoinLimit, cancellationToken);
        scene.Sidecars.Forget(scene.Node(node));
        return isMember ? null : $"{node} is not a member yet";
    }

    /// <summary>Whatever is missing to a full member is made up for.</summary>
    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        await scene.Keeper.BringBackAsync(scene.Node(node), RejoinLimit, cancellationToken)
            ? null
            : $"{node} is not a voter yet";

    /// <summary>Whether the others can agree on who belongs to them without the node; if not, that is told.</summary>
    protected bool CanSpare(FaultScene scene, string node)
    {
        if (scene.Cluster.Nodes.Count >= LeastNodes)
            return true;
        scene.Keeper.NothingToTamper(scene.Node(node), Name, "the other nodes would not have a quorum without it");
        return false;
    }
}
