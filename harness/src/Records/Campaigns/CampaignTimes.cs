using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>How long runs take, learnt from those that are over.</summary>
public sealed class CampaignTimes
{
    /// <summary>To make a cluster, to heal, read back and capture it, and to judge.</summary>
    private static readonly TimeSpan UsualRest = TimeSpan.FromSeconds(15);

    // A generated plan leaves much more to check than a scenario, so each kind has its own mean.
    private readonly List<double> _generated = [UsualRest.TotalSeconds];
    private readonly List<double> _scenarios = [UsualRest.TotalSeconds];

    /// <summary>Before anything is known about the machine.</summary>
    public static TimeSpan Usual(Plan plan) => PlanTimes.Estimate(plan) + UsualRest;

    public TimeSpan Expect(Plan plan) => PlanTimes.Estimate(plan) + TimeSpan.FromSeconds(RestsOf(plan).Average());

    public void Learn(Plan plan, TimeSpan took) => RestsOf(plan).Add((took - PlanTimes.Estimate(plan)).TotalSeconds);

    private List<double> RestsOf(Plan plan) => plan.Scenario is null ? _generated : _scenarios;
}
