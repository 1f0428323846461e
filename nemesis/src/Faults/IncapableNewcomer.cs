using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Tries to add a member that has no KEK (H-08, D-41, D-132), a colliding 16-bit node id (D-09, D-126), or an
/// unreachable address. The leader must reject it. An existing node is removed and wiped for this, and rejoins
/// afterwards.
/// </summary>
internal sealed record IncapableNewcomer : MembershipFault
{
    public const string Keyless = "without a KEK";
    public const string Colliding = "with the nonces of another";
    public const string Silent = "that nobody reaches";

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(30);

    /// <summary>The names of the defects that the joining member can have.</summary>
    public static ImmutableArray<string> Ways { get; } = [Keyless, Colliding, Silent];

    internal override FaultDescription Description => new()
    {
        Name = "incapable-newcomer",
        Group = FaultGroup.Membership,
        Summary = "Adds a member that has no KEK, has a colliding 16-bit node id, or is unreachable. The leader of an "
            + "encrypted cluster must reject it.",
        Traits = FaultTraits.CallsAdmin | FaultTraits.Wipes,
        After = RolloutAction.Bootstrap,
    };

    /// <summary>The joining member's defect, one of <c>Ways</c>.</summary>
    public string Way
    {
        get;
        init => field = Variant.Check(value, Ways);
    } = Keyless;

    /// <summary>
    /// Describes the joining member's defect for reports. <see cref="Way"/> cannot be reworded, because plans store it.
    /// </summary>
    private string Problem => Way switch
    {
        Colliding => "with a colliding 16-bit node id",
        Silent => "at an unreachable address",
        _ => Way,
    };

    public override ImmutableArray<Witness> Witnesses() => [AdminWitness.LeaderReplied];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()], Way = chance.Random.Pick(Ways) }, TimeSpan.Zero, RejoinTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var newcomer = scene.Node(node);
        if (!CanSpare(scene, node))
            return null;
        if (await FindAsync(scene, node, cancellationToken) is not { } member || !await scene.Keeper.TakeOutAsync(newcomer, RejoinLimit, cancellationToken))
            return $"{node} could not be removed";
        scene.Sidecars.Forget(newcomer);
        var id = Way == Colliding ? CollidingIds.Find(scene.Cluster.Nodes.First(other => other.Id != node).Id) : node;
        if (Way != Silent)
        {
            await newcomer.ChangeStartAsync(new StartChange { Joins = true, Id = id == node ? null : id, Without = Way == Keyless ? EncryptionFlags.OfCapability : [] }, cancellationToken);
            await newcomer.StartAsync(StartLimit, cancellationToken);
        }

        var answer = await JoinAsync(
            scene,
            new Member(id, newcomer.MembershipAddress ?? member.Address, IsLearner: true),
            cancellationToken);
        await scene.Keeper.TakeDownAsync(newcomer, grace: null, cancellationToken);
        await newcomer.WipeAsync(cancellationToken);
        await newcomer.ChangeStartAsync(new StartChange { Joins = true }, cancellationToken);
        return answer;
    }

    private static async Task<Member?> FindAsync(FaultScene scene, string id, CancellationToken cancellationToken)
    {
        try
        {
            return await scene.Control.FindLeaderAsync(Timeout(scene), cancellationToken) is { } leader
                ? (await scene.Control.GetMembersAsync(leader, Timeout(scene), cancellationToken)).FirstOrDefault(member => member.Id == id)
                : null;
        }
        catch (GrpcException)
        {
            return null;
        }
    }

    /// <summary>
    /// Requests the invalid member's addition once and records the response. Removes it again if it was accepted.
    /// </summary>
    private async Task<string?> JoinAsync(FaultScene scene, Member member, CancellationToken cancellationToken)
    {
        if (await scene.Control.FindLeaderAsync(Timeout(scene), cancellationToken) is not { } leader)
            return "there is no leader";
        var refusal = await Refusal.OfAsync(stop => scene.Control.AddMemberAsync(leader, member, Timeout(scene), stop), cancellationToken);
        scene.Evidence.Forbidden(leader, $"adding {member.Id} as a member {Problem}", refusal);
        if (refusal is null)
            await Refusal.OfAsync(stop => scene.Control.RemoveMemberAsync(leader, member.Id, Timeout(scene), stop), cancellationToken);
        return null;
    }

    private static TimeSpan Timeout(FaultScene scene) => scene.Profile.ScaleTimeout(CallTimeout);
}
