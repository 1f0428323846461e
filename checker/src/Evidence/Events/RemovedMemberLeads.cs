using System.Globalization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node was still leader the given number of seconds after applying its own removal.</summary>
[EventType("removed-member-leads")]
internal sealed record RemovedMemberLeads(double Seconds) : EventData
{
    public override string Describe() =>
        string.Create(CultureInfo.InvariantCulture, $"still led {Seconds:0} s after it had applied its own removal");
}
