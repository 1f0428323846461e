namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// Records whether a planned fault was observed to take effect. The event's name is the fault's name.
/// </summary>
/// <param name="Step">The id of the step that injects it.</param>
/// <param name="Evidence">What was observed, or what was missing, for a person.</param>
[EventType("fault-witnessed")]
internal sealed record FaultWitnessed(string Step, FaultOutcome Outcome, string Evidence) : EventData
{
    public const string Kind = "fault-witness";

    /// <summary>A description of the part of a successful fault that does not apply to this build, or null.</summary>
    public string? Caveat { get; init; }

    public override string Describe() => $"{Step} {Word}: {Evidence}";

    private string Word => Outcome switch
    {
        FaultOutcome.Witnessed => "witnessed",
        FaultOutcome.Unsupported => "unsupported",
        FaultOutcome.Unavailable => "unavailable",
        FaultOutcome.Avoided => "avoided",
        _ => "not reached",
    };
}
