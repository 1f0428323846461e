namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The reason why a fault is unsupported, with a remedy.</summary>
public sealed record Obstacle(string Reason, string Remedy)
{
    /// <summary>Whether this machine lacks a program, so that the build is not the reason.</summary>
    internal bool IsMissingProgram { get; init; }

    public override string ToString() => $"{Reason}; {Remedy}";
}
