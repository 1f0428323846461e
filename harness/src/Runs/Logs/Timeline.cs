using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>Records a run's events, other than client operations, to <c>timeline.jsonl</c>. Thread-safe.</summary>
internal sealed class Timeline(RunClock clock, Action<RunEvent> write)
{
    private readonly Lock _lock = new();

    /// <summary>Raised for every event, in order. Handlers must not record events.</summary>
    public event Action<RunEvent>? Recorded;

    /// <summary>The run's current waits, which are displayed but not stored.</summary>
    internal PendingWaits Waits { get; } = new();

    public void Record(string kind, string name, ImmutableArray<string> nodes, string? detail = null) =>
        Append(new RunEvent(0, kind, name, nodes, detail));

    /// <summary>Records an event with typed fields. Its detail is formatted from them.</summary>
    public void RecordData(string kind, string name, ImmutableArray<string> nodes, EventData data) =>
        Append(RunEvent.Of(0, kind, name, nodes, data));

    public void Record(string kind, string name, string? detail = null) => Record(kind, name, [], detail);

    private void Append(RunEvent untimed)
    {
        lock (_lock)
        {
            var happened = untimed with { Time = clock.Nanoseconds };
            write(happened);
            Recorded?.Invoke(happened);
        }
    }
}
