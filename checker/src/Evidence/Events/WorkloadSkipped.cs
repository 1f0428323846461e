namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A workload was left out (<see cref="RunNote.WorkloadSkipped"/>).</summary>
/// <param name="Workload">The name of the workload.</param>
/// <param name="Reason">Why, for a person.</param>
[EventType("workload-skipped")]
public sealed record WorkloadSkipped(string Workload, string Reason) : EventData
{
    public override string Describe() => $"{Workload}: {Reason}";
}
