using System.Globalization;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary>What a plan holds and how long it takes, for those who wait for it.</summary>
internal static class PlanText
{
    public static string Of(Plan plan)
    {
        var faults = plan.Steps.OfType<FaultBeginStep>().ToList();
        var kinds = faults.Select(step => step.Fault.Name).Distinct(StringComparer.Ordinal).Count();
        var what = plan.Scenario is { } scenario ? $"scenario {scenario.Name}" : "plan";
        return string.Create(CultureInfo.InvariantCulture, $"{what}: {faults.Count} faults of {kinds} kinds, about {PlanTimes.Estimate(plan).TotalSeconds:0} s plus start-up, healing and checking");
    }
}
