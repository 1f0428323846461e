using System.Globalization;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>The measures of a plan's size that shrinking minimizes.</summary>
/// <param name="Rollout">Steps of the rollout.</param>
/// <param name="Time">The estimated duration.</param>
/// <param name="Rate">Operations a second.</param>
internal sealed record PlanSize(int Faults, int Rollout, TimeSpan Time, int Clients, int Rate)
{
    public static PlanSize Of(Plan plan) => new(
        plan.Steps.OfType<FaultBeginStep>().Count(), plan.Steps.OfType<RolloutStep>().Count(), PlanTimes.Estimate(plan), plan.Settings.Concurrency, plan.Settings.Rate);

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Faults} fault{(Faults == 1 ? "" : "s")}, {Rollout} rollout steps, {Math.Max(1, Time.TotalSeconds):0} s, {Clients} clients, {Rate}/s");
}
