using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>
/// Base class for faults that remove and re-add one member. They are skipped, with a note, if the others would lack a
/// quorum.
/// </summary>
internal abstract record MembershipFault : NodeFault
{
    private const int LeastNodes = 3;

    /// <summary>The typical time for a wiped node to rejoin as a voter.</summary>
    protected static readonly TimeSpan RejoinTime = TimeSpan.FromSeconds(4);

    /// <summary>The timeout for a wiped node to rejoin, allowing for a very busy machine.</summary>
    protected static readonly TimeSpan RejoinLimit = TimeSpan.FromSeconds(30);

    public override ImmutableArray<Witness> Witnesses() =>
    [
        ProcessWitness.EndedMeanwhile,
        ProcessWitness.Started(StartReason.Newcomer, WitnessMoment.Healed),
        RaftWitness.Rejoined,
    ];

    /// <summary>
    /// Waits for the node's current epoch to be registered. Wiping it earlier would make even a correct node reuse that
    /// epoch's nonces (spec §5.5).
    /// </summary>
    private protected sealed override async Task PrepareAsync(FaultScene scene, INode node, CancellationToken cancellationToken)
    {
        if (node.State == NodeState.Running && await node.ReadSidecarAsync(cancellationToken) is not null)
            await UsedEpochs.WaitForRegistrationAsync(scene, node, cancellationToken);
    }

    /// <summary>Removes, wipes and re-adds a node. Returns a message if it has not rejoined, otherwise null.</summary>
    protected async Task<string?> ReplaceAsync(FaultScene scene, string node, bool asLearner, CancellationToken cancellationToken)
    {
        if (!CanSpare(scene, node))
            return null;
        var isMember = await scene.Keeper.ReplaceAsync(scene.Node(node), asLearner, RejoinLimit, cancellationToken);
        scene.Sidecars.Forget(scene.Node(node));
        return isMember ? null : $"{node} is not a member yet";
    }

    /// <summary>Completes any remaining steps to make the node a running voter.</summary>
    protected override async Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        await scene.Keeper.BringBackAsync(scene.Node(node), RejoinLimit, cancellationToken)
            ? null
            : $"{node} is not a voter yet";

    /// <summary>
    /// Checks whether the other nodes form a quorum without this one, and records the fault as skipped if not.
    /// </summary>
    protected bool CanSpare(FaultScene scene, string node)
    {
        if (scene.Cluster.Nodes.Count >= LeastNodes)
            return true;
        scene.Keeper.NothingToTamper(scene.Node(node), Name, "the other nodes would not have a quorum without it");
        return false;
    }
}
