using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>What a <see cref="Witness"/> saw.</summary>
/// <param name="Outcome">Whether it is what had to be observed.</param>
/// <param name="Evidence">What was observed, or what was missing, for a person.</param>
public sealed record Observation(FaultOutcome Outcome, string Evidence)
{
    /// <summary>A part of the fault that does not apply to this node; the fault counts all the same.</summary>
    public string? Caveat { get; init; }

    public static Observation Seen(string evidence) => new(FaultOutcome.Witnessed, evidence);

    public static Observation Missing(string evidence) => new(FaultOutcome.NotReached, evidence);
}
