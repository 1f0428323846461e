using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>Plans that did not show the cause. One that does nothing more than they did, in no more time and with no more clients, need not be run.</summary>
internal sealed class FruitlessPlans
{
    private readonly List<(ImmutableHashSet<string> Steps, PlanSize Size)> _plans = [];

    public void Add(Plan plan) => _plans.Add((Steps(plan), PlanSize.Of(plan)));

    /// <summary>Whether it would show nothing either.</summary>
    public bool Cover(Plan plan)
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
