using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>Lists the fault exclusion windows required by known issues and their workarounds.</summary>
internal static class AvoidanceRules
{
    public static IEnumerable<(Avoidance Avoidance, AvoidedFault Rule)> Of(PlanSettings settings) =>
        from avoidance in settings.Avoid
        let needed = WorkaroundCatalogue.Create(avoidance).SelectMany(workaround => workaround.ListWindows(settings))
        from rule in avoidance.Faults.Concat(needed)
        select (avoidance, rule);
}
