using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Requests the retirement of a key that is still in use, or a rewrap under a KEK that some nodes lack. The leader must
/// reject it (D-164 to D-166), or rewrap under the KEK that they all have.
/// </summary>
internal sealed record AdminEarly : Fault
{
    public const string Retirement = EarlyCalls.Retirement;
    public const string Rewrap = EarlyCalls.Rewrap;

    private static readonly ImmutableArray<string> Ways = [Retirement, Rewrap];

    /// <summary>The call timeout. It is long because every node scans all its data before responding.</summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>How long to repeat the call, since a single rejection may have an unrelated cause.</summary>
    private static readonly TimeSpan RetryDuration = TimeSpan.FromSeconds(1);

    internal override FaultDescription Description => new()
    {
        Name = "admin-early",
        Group = FaultGroup.Admin,
        Summary = "Asks the leader to retire a key that is still in use, or to rewrap keys under a KEK that some node "
            + "lacks. The leader must reject the call.",
        After = RolloutAction.RotateStorage,
        OptionalCall = Way == Rewrap ? AdminCall.Rewrap : AdminCall.Retire,
    };

    /// <summary>The premature operation to request: <c>Retirement</c> or <c>Rewrap</c>.</summary>
    [JsonRequired]
    public string Way
    {
        get;
        init => field = Variant.Check(value, Ways);
    } = Retirement;

    public override ImmutableArray<Witness> Witnesses() => [AdminWitness.LeaderReplied];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Leader], Way = chance.Random.Pick(Ways) }, TimeSpan.Zero);

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var leader = scene.Node(Nodes[0]);
        if (await SidecarKeys.ReadAsync(leader, cancellationToken) is not { Keys.Count: > 0 } sidecar)
            return "the cluster has no keys yet";
        var refusal = await Repeat.UntilAsync(
            AskLeaderAsync, answer => answer is null, Pause, RetryDuration, scene.Time, cancellationToken);
        if (refusal is null && Way == Rewrap
            && !await Repeat.UntilAsync(HasLeftKekAsync, Pause, RetryDuration, scene.Time, cancellationToken))
            scene.Evidence.Harmless(leader, Way);
        else
            scene.Evidence.Forbidden(leader, Way, refusal);
        return null;

        async Task<bool> HasLeftKekAsync(CancellationToken stop) =>
            await SidecarKeys.ReadAsync(leader, stop) is not { } now
            || now.OpenedBy(scene.Cluster.Kek).Length < now.Keys.Count;

        async Task<GrpcException?> AskLeaderAsync(CancellationToken stop)
        {
            leader = await scene.Control.FindLeaderAsync(Timeout(scene), stop) ?? leader;
            return await Refusal.OfAsync(call => SendAsync(scene, leader, sidecar.Keys.Keys.First(), call), stop);
        }
    }

    public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    /// <summary>Requests a rewrap, or the retirement of the oldest key, which encrypted the earliest values.</summary>
    private Task SendAsync(FaultScene scene, INode leader, uint first, CancellationToken cancellationToken) =>
        Way == Rewrap
            ? scene.Control.RewrapAsync(leader, Timeout(scene), cancellationToken)
            : scene.Control.RetireAsync(leader, first, Timeout(scene), cancellationToken);

    private static TimeSpan Timeout(FaultScene scene) => scene.Profile.ScaleTimeout(CallTimeout);
}
