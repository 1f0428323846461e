using System.Globalization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The wall clock at an event. It ties the timestamps in the nodes' logs to the timeline.</summary>
[EventType("time-of-day")]
internal sealed record TimeOfDay(DateTimeOffset Utc) : EventData
{
    public override string Describe() => Utc.ToString("u", CultureInfo.InvariantCulture);
}
