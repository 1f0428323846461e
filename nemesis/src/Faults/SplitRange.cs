using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Splits a range of keys that clients use. A split cannot be undone.</summary>
internal sealed record SplitRange : NodeFault
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    internal override FaultDescription Description => new()
    {
        Name = "split-range",
        Group = FaultGroup.Process,
        Summary = "Splits a range of keys under load; both halves stay in their group. No value may be lost or become "
            + "stale.",
        Traits = FaultTraits.SwarmOnly | FaultTraits.Nightly,
        Proof = FaultProof.None,
    };

    /// <summary>The split key. If a range already starts there, zeros are appended.</summary>
    public string Key { get; init; } = "r15";

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.RangeSplit, "no split was acknowledged")];

    public override Obstacle? ObstacleWith(PlanSettings settings) => null;

    public override Episode PlanEpisode(Chance chance) => Episode.Of(
        this with { Targets = [FaultTarget.Leader], Key = $"{chance.Random.Pick<char>(['c', 'l', 'r'])}{10 + chance.Random.Next(30)}" },
        TimeSpan.Zero);

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        var (key, error, timeout) = (Key, "no node leads", scene.Profile.ScaleTimeout(Timeout));
        var isSplit = await Repeat.UntilAsync(TrySplitAsync, Pause, timeout, scene.Time, cancellationToken);
        EffectWitness.Record(scene, this, node, Effect.RangeSplit, isSplit ? 1 : 0);
        return isSplit ? $"at {key}" : error;

        async Task<bool> TrySplitAsync(CancellationToken stop)
        {
            try
            {
                if (await scene.Control.FindLeaderAsync(timeout, stop) is not { } leader)
                    return false;
                if (await scene.Control.SplitRangeAsync(leader, key, timeout, stop))
                    return true;
                key += '0';
            }
            catch (GrpcException exception)
            {
                error = $"{exception.Status}: {exception.Message}";
            }

            return false;
        }
    }

    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);
}
