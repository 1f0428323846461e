using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>
/// Base class for faults that restart a node with an invalid configuration, which it must refuse without changing its
/// files.
/// </summary>
internal abstract record MisstartFault : NodeFault, IHasWays
{
    /// <summary>The misconfiguration to apply, one of <c>Ways</c>.</summary>
    [JsonRequired]
    public string Way
    {
        get => field.Length == 0 ? DrawnWays[0] : field;
        init => field = Variant.Check(value, Ways);
    } = "";

    protected abstract ImmutableArray<string> Ways { get; }

    /// <summary>
    /// The misconfigurations that random plans choose from. Adding one would change the plans of released seeds.
    /// </summary>
    private protected virtual ImmutableArray<string> DrawnWays => Ways;

    ImmutableArray<string> IHasWays.Ways => Ways;

    /// <summary>The <see cref="Checker.Evidence.StartReason"/> recorded for the misconfigured start.</summary>
    protected abstract string Reason { get; }

    public override ImmutableArray<Witness> Witnesses() => [ProcessWitness.Misstarted(Reason)];

    public override Episode PlanEpisode(Chance chance) => Episode.Of(
        this with { Targets = [chance.AnyNode()], Way = chance.Random.Pick(DrawnWays) }, TimeSpan.Zero, RebuildTime);

    protected sealed override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var victim = scene.Node(node);
        var isSettled = await SettledSidecars.WaitForFirstAsync(scene, victim, cancellationToken);
        await scene.Keeper.TakeDownAsync(victim, grace: null, cancellationToken);
        if (!isSettled || !await MustRefuseAsync(scene, victim, cancellationToken))
        {
            scene.Keeper.NothingToTamper(victim, Name, "it has stored no keys that would make it refuse this start");
            return null;
        }

        await scene.Keeper.TryStartAsync(victim, Reason, Way, ChangeOf(scene), cancellationToken);
        return Way;
    }

    /// <summary>Checks whether the stopped node's state requires it to refuse the misconfigured start.</summary>
    protected virtual Task<bool> MustRefuseAsync(FaultScene scene, INode victim, CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Returns the startup configuration for the selected <see cref="Way"/>.</summary>
    protected abstract StartChange ChangeOf(FaultScene scene);
}
