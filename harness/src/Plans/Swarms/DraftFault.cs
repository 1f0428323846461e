using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>A fault in a draft plan, with the expected interval from injection to full recovery.</summary>
internal sealed record DraftFault(string Id, Fault Fault, TimeSpan From, TimeSpan To)
{
    public string EndId => PlanBuilder.HealId(Id);
}
