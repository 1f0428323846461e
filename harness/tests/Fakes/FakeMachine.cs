using Elastickv.Jepsen.Harness.Scheduling;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Fakes;

/// <summary>A machine that is as busy as a test says.</summary>
internal sealed class FakeMachine : IMachine
{
    public int Cores { get; init; } = 64;

    public double Backlog { get; set; }

    public Func<IReadOnlyCollection<WorkItem>, WorkItem, bool> HasRoom { get; set; } = (_, _) => true;

    /// <summary>Opens a queue without a deadline on a large idle machine.</summary>
    public static WorkQueue OpenQueue(TimeProvider? time = null, CancellationToken stop = default) =>
        new(new FakeMachine(), time ?? new FakeTimeProvider(), Timeout.InfiniteTimeSpan, stop);

    public double ReadBacklog() => Backlog;

    public bool Holds(IReadOnlyCollection<WorkItem> running, WorkItem item) => HasRoom(running, item);
}
