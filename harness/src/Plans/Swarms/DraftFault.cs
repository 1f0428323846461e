using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>A fault of a plan that is being made, with the time from its injection to the end of its recovery.</summary>
internal sealed record DraftFault(string Id, Fault Fault, TimeSpan From, TimeSpan To)
{
    public string EndId => PlanBuilder.HealId(Id);
}
