namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A learner has caught up with an encrypted cluster and still lacks its keys.</summary>
/// <param name="Applied">The last entry that it has applied.</param>
[EventType("joined-without-keys")]
internal sealed record JoinedWithoutKeys(string RaftId, ulong Applied) : EventData
{
    public const string Note = "joined-without-keys";

    public override string Describe() => $"{RaftId} has applied entry {Applied} and lacks the keys; it is not promoted";
}
