using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>
/// Remembers plans that did not reproduce a failure, so that the shrinker can skip plans that they subsume.
/// </summary>
internal sealed class NonReproducingPlans
{
    private readonly List<(ImmutableHashSet<string> Steps, PlanSize Size)> _plans = [];

    public void Add(Plan plan) => _plans.Add((Steps(plan), PlanSize.Of(plan)));

    /// <summary>
    /// Checks whether a recorded plan has all of this plan's steps and at least its duration, clients and rate.
    /// </summary>
    public bool Subsumes(Plan plan)
    {
        var (steps, size) = (Steps(plan), PlanSize.Of(plan));
        return _plans.Exists(larger => steps.IsSubsetOf(larger.Steps) && size.Time <= larger.Size.Time && size.Clients <= larger.Size.Clients && size.Rate <= larger.Size.Rate);
    }

    private static ImmutableHashSet<string> Steps(Plan plan) =>
    [
        .. plan.Steps.Select(step => step.Id),
        .. from step in plan.Steps.OfType<FaultBeginStep>()
           from point in (step.Fault as IHasPoints)?.At ?? []
           select $"{step.Id} {point}",
    ];
}
