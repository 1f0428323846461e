namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A workload was left out (<see cref="RunNote.WorkloadSkipped"/>).</summary>
[EventType("workload-skipped")]
internal sealed record WorkloadSkipped(string Workload, string Reason) : EventData
{
    public override string Describe() => $"{Workload}: {Reason}";
}
