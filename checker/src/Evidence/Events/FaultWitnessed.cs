namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>What came of one planned fault. The event's name is the name of the fault.</summary>
/// <param name="Step">The id of the step that injects it.</param>
/// <param name="Outcome">Whether it counts as tested.</param>
/// <param name="Evidence">What was observed, or what was missing, for a person.</param>
[EventType("fault-witnessed")]
public sealed record FaultWitnessed(string Step, FaultOutcome Outcome, string Evidence) : EventData
{
    public const string Kind = "fault-witness";

    /// <summary>A part of a witnessed fault that does not apply to this node, for a person.</summary>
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
