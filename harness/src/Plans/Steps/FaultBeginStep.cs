using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>A fault begins. The step's id names the fault.</summary>
public sealed record FaultBeginStep : Step
{
    public required Fault Fault { get; init; }

    /// <summary>In a plan whose faults overlap: whether it may disable one node more than the cluster can spare.</summary>
    public bool MayCostQuorum { get; init; }
}
