namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>One fault of a plan; see <see cref="PlanBegan"/>.</summary>
/// <param name="Step">The id of the step that injects it.</param>
internal sealed record PlannedFault(string Step, string Fault)
{
    /// <summary>Whether the user asked for this fault by its name.</summary>
    public bool IsNamed { get; init; }

    /// <summary>
    /// Whether the fault's effect depends on timing, so that observing it once suffices for all injections.
    /// </summary>
    public bool IsSporadic { get; init; }
}
