using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>The windows in which a plan injects no fault: those of known issues, and of their workarounds.</summary>
internal static class AvoidanceRules
{
    public static IEnumerable<(Avoidance Avoidance, AvoidedFault Rule)> Of(PlanSettings settings) =>
        from avoidance in settings.Avoid
        let needed = WorkaroundCatalogue.Create(avoidance).SelectMany(workaround => workaround.ListWindows(settings))
        from rule in avoidance.Faults.Concat(needed)
        select (avoidance, rule);
}
