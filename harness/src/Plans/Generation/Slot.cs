using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>One position in a generated schedule: a fault episode, a rollout step, or both overlapping.</summary>
internal sealed record Slot(Episode? Episode, string? Action)
{
    public TimeSpan Length => Episode?.Length ?? TimeSpan.Zero;
}
