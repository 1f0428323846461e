using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Kills a node and makes its <c>keys.json</c> invalid. It must refuse to start without changing any file, and start
/// once the original is restored (D-88, D-105, D-107 to D-111).
/// </summary>
internal sealed record ForgedSidecar : NodeFault, IHasWays
{
    /// <summary>The names of all supported ways to make the sidecar invalid.</summary>
    public static ImmutableArray<string> Ways => SidecarForgeries.All;

    ImmutableArray<string> IHasWays.Ways => Ways;

    internal override FaultDescription Description => new()
    {
        Name = "forged-sidecar",
        Group = FaultGroup.Keys,
        Summary = "Kills a node and makes its keys.json invalid in one of several ways. It must refuse to start until "
            + "the original is restored.",
        Traits = FaultTraits.Stops | FaultTraits.ForgesFiles,
        After = RolloutAction.Bootstrap,
    };

    /// <summary>The invalid edit to apply to the sidecar, one of <see cref="Ways"/>.</summary>
    [JsonRequired]
    public string Way
    {
        get;
        init => field = Variant.Check(value, Ways);
    } = Ways[0];

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Misstarted(StartReason.ForgedSidecar)];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [chance.AnyNode()], Way = chance.Random.Pick(Ways) }, TimeSpan.Zero, RebuildTime);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        var forgery = SidecarForgeries.Get(Way);
        var isSettled = await SettledSidecars.WaitForFirstAsync(scene, victim, cancellationToken)
            && (!forgery.HasOnlyEarlierEpochs || await UsedEpochs.LeaveFirstEpochAsync(scene, victim, cancellationToken));
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        if (!isSettled || await victim.ReadSidecarAsync(cancellationToken) is not { } original)
        {
            scene.Keeper.NothingToTamper(
                victim, Name, "it has not stored a sidecar that could be made invalid in this way");
            return null;
        }

        var tampering = new Tampering(StartReason.ForgedSidecar, original) { Detail = Way, Mode = forgery.Mode, PutsBack = true };
        await scene.Keeper.TamperAsync(victim, tampering, forgery.Edit(original), cancellationToken);
        return Way;
    }
}
