namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A step went ahead although what it waited for did not happen (<see cref="PlanBegan.Kind"/>).</summary>
/// <param name="Awaited">What it waited for, for a person.</param>
[EventType("wait-expired")]
internal sealed record WaitExpired(string Step, string Awaited) : EventData
{
    public const string Name = "wait-expired";

    /// <summary>The name under which expired waits are listed as not tested, and can be waived.</summary>
    public const string Subject = "waits";

    public override string Describe() => $"{Step} timed out waiting for {Awaited}";
}
