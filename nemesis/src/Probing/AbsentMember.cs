using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Requests the cutovers while a member is down, paused or without its flags, to test that the leader refuses them
/// (spec §8.1).
/// </summary>
internal sealed record AbsentMember : ProbeFault, IHasWays
{
    public const string Flagless = "a voter without its flags", Learner = "a paused learner";
    public const string Down = "a voter that is down";

    private static readonly ImmutableArray<string> Ways = [Flagless, Learner, Down];

    internal override FaultDescription Description => new()
    {
        Name = "absent-member",
        Group = FaultGroup.Admin,
        Summary = "Requests both cutovers while a voter is down or has lost its flags, or a learner is paused. The "
            + "leader must refuse them because of that member. It must also refuse to promote the learner unsafely.",
        Traits = (Way == Learner ? FaultTraits.Wipes : FaultTraits.Restarts) | FaultTraits.OnlyByName,
        After = RolloutAction.Bootstrap,
        Proof = new("cutover-unchecked"),
    };

    [JsonRequired]
    public string Way { get; init => field = Variant.Check(value, Ways); } = Down;

    ImmutableArray<string> IHasWays.Ways => Ways;

    /// <summary>Whether a refusal names a member, by its Raft id or its full node id.</summary>
    public static bool Names(string refusal, string member) =>
        refusal.Contains($"{member}:", StringComparison.Ordinal)
        || refusal.Contains($"={FullNodeId.Of(member)}", StringComparison.Ordinal);

    public override Episode PlanEpisode(Chance chance) => base.PlanEpisode(chance) with { Behind = After };

    protected override async Task ProbeAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        await prober.CatchUpAsync();
        if (await SidecarKeys.ReadAsync(target, stop) is not { StorageEnvelopeActive: false, RaftCutover: 0 })
        {
            scene.Keeper.NothingToTamper(target, Name, "it must come between the bootstrap and the first cutover");
        }
        else if (Way == Learner)
        {
            await PauseLearnerAsync(prober);
        }
        else
        {
            await scene.Keeper.TakeDownAsync(target, grace: null, stop);
            await (Way == Down
                ? RequestCutoversAsync(prober, Probes.StorageVoterDown, Probes.RaftVoterDown)
                : DropFlagsAsync(prober));
        }
    }

    private static async Task PauseLearnerAsync(Prober prober)
    {
        var (_, _, target, stop) = prober;
        await prober.MakeLearnerAsync();
        await UnsafePromotions.SendAsync(prober);
        try
        {
            await target.PauseAsync(stop);
            await RequestCutoversAsync(prober, Probes.StorageLearnerPaused, Probes.RaftLearnerPaused);
        }
        finally
        {
            await target.ResumeAsync(CancellationToken.None);
        }
    }

    /// <summary>
    /// Restarts the target without encryption flags and requests the cutovers, which must be refused whether or not it
    /// starts.
    /// </summary>
    private static async Task DropFlagsAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        try
        {
            await target.ChangeStartAsync(new StartChange { Without = EncryptionFlags.All }, stop);
            await scene.Keeper.StartExcusedAsync(target, ExitReason.Excused, stop);
            await RequestCutoversAsync(prober, Probes.StorageFlagsLost, Probes.RaftFlagsLost);
        }
        finally
        {
            await scene.Keeper.TakeDownAsync(target, grace: null, CancellationToken.None);
            await target.ChangeStartAsync(new StartChange(), CancellationToken.None);
        }
    }

    private static Task RequestCutoversAsync(Prober prober, Probe storage, Probe raft) => prober.WithoutClientsAsync(async () =>
    {
        if (await prober.CallAsync(storage, node => SendAsync(prober, RolloutAction.EnableStorageEnvelope, node))
            != ProbeResult.Accepted && prober.Scene.Cluster.Groups == 1)
        {
            await prober.CallAsync(raft, node => SendAsync(prober, RolloutAction.EnableRaftEnvelope, node));
        }
    });

    /// <summary>
    /// Sends a cutover call, treating a refusal that blames a member other than the target as inconclusive.
    /// </summary>
    private static async Task SendAsync(Prober prober, string action, INode leader)
    {
        try
        {
            await prober.SendStepAsync(action, leader);
        }
        catch (GrpcException refusal) when (!Names(refusal.Message, prober.Target.Id)
            && prober.Scene.Cluster.Nodes.Any(node => Names(refusal.Message, node.Id)))
        {
            throw new GrpcException(GrpcStatus.Unavailable, refusal.Message, refusal);
        }
    }
}
