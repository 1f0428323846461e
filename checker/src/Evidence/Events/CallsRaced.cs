namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Concurrent admin calls have ended. Whatever they changed lies between these indexes of the log.</summary>
/// <param name="From">The leader's commit index before the calls.</param>
/// <param name="Until">The end of its log after them.</param>
[EventType("calls-raced")]
internal sealed record CallsRaced(ulong From, ulong Until) : EventData
{
    public override string Describe() => $"concurrent calls between entries {From} and {Until}";
}
