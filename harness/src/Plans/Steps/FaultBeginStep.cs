using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>A step that injects a fault. Other steps refer to the fault by this step's id.</summary>
internal sealed record FaultBeginStep : Step
{
    public required Fault Fault { get; init; }

    /// <summary>
    /// Whether this fault may cost the quorum when it overlaps others, by disabling one node too many.
    /// </summary>
    public bool MayCostQuorum { get; init; }
}
