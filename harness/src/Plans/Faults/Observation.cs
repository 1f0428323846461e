using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The result of checking whether a fault had its intended effect.</summary>
/// <param name="Evidence">A description of what was observed or missing.</param>
internal sealed record Observation(FaultOutcome Outcome, string Evidence)
{
    /// <summary>
    /// A note on a part of the fault that does not apply to this node. The fault still counts as tested.
    /// </summary>
    public string? Caveat { get; init; }

    public static Observation Seen(string evidence) => new(FaultOutcome.Witnessed, evidence);

    public static Observation Missing(string evidence) => new(FaultOutcome.NotReached, evidence);
}
