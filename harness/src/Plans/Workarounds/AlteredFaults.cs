using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>Identifies faults whose effects a known-issue workaround masks.</summary>
internal static class AlteredFaults
{
    /// <summary>Counts the plan's faults that an avoidance would remove or mask with a workaround.</summary>
    public static int Count(Plan plan, Avoidance avoidance)
    {
        var widened = avoidance with { Faults = avoidance.Faults.AddRange(avoidance.Workarounds.SelectMany(List)) };
        var removedAnyway = AvoidanceForecast.Find(plan).Select(one => one.Fault).ToHashSet(StringComparer.Ordinal);
        return AvoidanceForecast.Find(plan with { Settings = plan.Settings with { Avoid = [widened] } })
            .Count(one => !removedAnyway.Contains(one.Fault));
    }

    private static IEnumerable<AvoidedFault> List(string workaround) => workaround switch
    {
        Workaround.WriteBeforeRestart => [new(AvoidedFault.Restarts) { From = RolloutAction.Bootstrap }],
        Workaround.RegisterBeforeRotation => [new(AvoidedFault.Restarts) { From = RolloutAction.RotateStorage }],
        Workaround.SeedStore => [new(AvoidedFault.Joins) { From = RolloutAction.Bootstrap }],
        Workaround.RebuildSidecar => [new("wipe-sidecar"), new("rollback-sidecar")],
        _ => [],
    };
}
