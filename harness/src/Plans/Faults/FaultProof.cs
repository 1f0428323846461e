namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>
/// Names the planted defect that demonstrates a fault's ability to find bugs. The manual prints it, and a test checks
/// it.
/// </summary>
/// <param name="Defect">A planted defect of the reference node; null if none is known to need the fault.</param>
internal sealed record FaultProof(string? Defect)
{
    public static FaultProof None { get; } = new(Defect: null);
}
