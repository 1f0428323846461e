using System.Globalization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The wall clock at an event. It ties the timestamps in the nodes' logs to the timeline.</summary>
/// <param name="Utc">What the suite's machine showed.</param>
[EventType("time-of-day")]
public sealed record TimeOfDay(DateTimeOffset Utc) : EventData
{
    public override string Describe() => Utc.ToString("u", CultureInfo.InvariantCulture);
}
