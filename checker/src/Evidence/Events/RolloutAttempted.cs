namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The reply to one call of a rollout step (<see cref="RunEventKind.RolloutAttempt"/>).</summary>
/// <param name="Status">The name of the gRPC status of a failed call; null if it succeeded.</param>
/// <param name="Message">The error message of a failed call.</param>
[EventType("rollout-attempted")]
internal sealed record RolloutAttempted(string? Status, string? Message) : EventData
{
    public override string Describe() => Status is null ? "ok" : $"{Status}: {Message}";
}
