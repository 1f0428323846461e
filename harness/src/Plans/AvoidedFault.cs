namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>A fault that is not injected. Without <see cref="From"/> and <see cref="Until"/>, it never is.</summary>
/// <param name="Fault">The name of a fault or of a group of faults.</param>
public sealed record AvoidedFault(string Fault)
{
    /// <summary>The rollout step from whose start the fault is avoided; null for the start of the run.</summary>
    public string? From { get; init; }

    /// <summary>The rollout step until whose end the fault is avoided; null for the end of the run.</summary>
    public string? Until { get; init; }
}
