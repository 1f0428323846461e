namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The reason why a fault is unsupported, with a remedy.</summary>
public sealed record Obstacle(string Reason, string Remedy)
{
    public override string ToString() => $"{Reason}; {Remedy}";
}
