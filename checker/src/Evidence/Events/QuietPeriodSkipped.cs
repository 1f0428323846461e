namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A quiet period did not take place, so the cluster's recovery was not checked at that point.</summary>
[EventType("quiet-period-skipped")]
internal sealed record QuietPeriodSkipped(string Step, string Reason) : EventData
{
    /// <summary>The name of the event, and the key under which the coverage result counts such events.</summary>
    public const string Name = "quiet-period-skipped";

    /// <summary>The name under which skipped quiet periods are listed as not tested, and can be waived.</summary>
    public const string Subject = "quiet-periods";

    public override string Describe() => $"{Step} was skipped: {Reason}";
}
