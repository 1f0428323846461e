using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Clocks;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Gradually skews a node's wall clock up to <see cref="ClockFault.Seconds"/>, mostly in steps too small for jump
/// detection.
/// </summary>
internal sealed record ClockDrift : MovingClockFault
{
    private static readonly TimeSpan Drifting = TimeSpan.FromSeconds(2);

    internal override FaultDescription Description => new()
    {
        Name = "clock-drift",
        Group = FaultGroup.Clock,
        Summary = "Makes a node's wall clock run fast or slow, then resets it. Reads must not become stale.",
    };

    protected override TimeSpan OffsetAt(int step, TimeSpan elapsed) => TimeSpan.FromSeconds(Seconds) * Math.Min(1, elapsed / Drifting);
}
