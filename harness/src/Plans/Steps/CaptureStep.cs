namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>
/// A step that captures the disks of a fault's targets before it is healed, simulating disk theft at that moment.
/// </summary>
internal sealed record CaptureStep : Step
{
    /// <summary>The id of the <see cref="FaultBeginStep"/>, whose fault stops its nodes; see <see cref="Faults.Fault.StopsNodes"/>.</summary>
    public required string Fault { get; init; }

    /// <summary>The capture's folder name, unique within the plan.</summary>
    public required string Label { get; init; }
}
