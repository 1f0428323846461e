namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A stopped node's <c>keys.json</c>, just before the suite edited, replaced or removed it.</summary>
/// <param name="Content">The file. Its keys are wrapped.</param>
/// <param name="Snapshot">
/// The index of the node's newest snapshot, up to which it had applied the log; 0 for none.
/// </param>
[EventType("sidecar-kept")]
internal sealed record SidecarKept(string Content, ulong Snapshot) : EventData
{
    public const string Note = "sidecar-kept";

    public override string Describe() => $"kept for the checkers; the newest snapshot is at entry {Snapshot}";
}
