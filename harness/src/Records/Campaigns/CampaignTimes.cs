using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>Estimates run durations, learning from completed runs.</summary>
internal sealed class CampaignTimes
{
    /// <summary>The approximate duration of a scenario step and its waits, measured in write latencies.</summary>
    private const int WritesPerStep = 30;

    /// <summary>
    /// The cap on extra write latency in estimates, so that one slow probe cannot exclude runs from the budget.
    /// </summary>
    private const double MaxDelaySeconds = 0.04;

    /// <summary>The typical overhead of a run: setup, healing, final reads, capture and checks.</summary>
    private static readonly TimeSpan DefaultOverhead = TimeSpan.FromSeconds(15);

    // A generated plan leaves much more to check than a scenario, so each kind has its own mean.
    private readonly List<double> _generated = [DefaultOverhead.TotalSeconds];
    private readonly List<double> _scenarios = [DefaultOverhead.TotalSeconds];

    /// <summary>How long one write takes on the node; zero if that was not measured.</summary>
    internal TimeSpan WriteLatency { get; set; }

    /// <summary>Estimates a run's duration without any measurements of this machine.</summary>
    public static TimeSpan Usual(Plan plan) => PlanTimes.Estimate(plan) + DefaultOverhead;

    public TimeSpan Expect(Plan plan) => Estimate(plan) + TimeSpan.FromSeconds(OverheadsOf(plan).Average());

    public void Learn(Plan plan, TimeSpan took)
    {
        // A delay that was overestimated for one plan does not shorten the others.
        var planned = Math.Clamp(took.TotalSeconds, PlanTimes.Estimate(plan).TotalSeconds, Estimate(plan).TotalSeconds);
        OverheadsOf(plan).Add(took.TotalSeconds - planned);
    }

    /// <summary>
    /// Estimates a plan's duration without overhead. Adds write latency for scenarios, which wait on the node instead
    /// of the clock.
    /// </summary>
    private TimeSpan Estimate(Plan plan)
    {
        var delay = Math.Clamp((WriteLatency - NodeProfile.Assumed.WriteLatency).TotalSeconds, 0, MaxDelaySeconds);
        var writes = plan.Scenario is null ? 0 : plan.Steps.Sum(step => (double)step.When.Entries + WritesPerStep);
        return PlanTimes.Estimate(plan) + TimeSpan.FromSeconds(delay * writes);
    }

    private List<double> OverheadsOf(Plan plan) => plan.Scenario is null ? _generated : _scenarios;
}
