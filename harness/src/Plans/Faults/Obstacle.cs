namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The reason why a fault is unsupported, with a remedy.</summary>
internal sealed record Obstacle(string Reason, string Remedy)
{
    /// <summary>Whether the cause is a program missing from this machine, not the build.</summary>
    internal bool IsMissingProgram { get; init; }

    public override string ToString() => $"{Reason}; {Remedy}";
}
