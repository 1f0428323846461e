using System.Globalization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The suite itself could not run until this event, so its clients and proxies stood still.</summary>
[EventType(Note)]
internal sealed record SuiteStalled(double Seconds) : EventData
{
    public const string Note = "suite-stalled";

    public override string Describe() =>
        string.Create(CultureInfo.InvariantCulture, $"the suite could not run for {Seconds:0.0} s");
}
