namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node's metrics count more stored values that did not decrypt than at their last reading.</summary>
/// <param name="Count">The failures for this reason since the node's start.</param>
[EventType("decryption-failed")]
internal sealed record DecryptionFailed(string Reason, long Count) : EventData
{
    public const string Note = "decryption-failed";

    public override string Describe() => $"its metrics count {Count} failed decryptions: {Reason}";
}
