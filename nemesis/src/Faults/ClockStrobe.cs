using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Clocks;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Alternates a node's wall clock between the correct and a skewed time every 50 ms.</summary>
internal sealed record ClockStrobe : MovingClockFault
{
    internal override FaultDescription Description => new()
    {
        Name = "clock-strobe",
        Group = FaultGroup.Clock,
        Summary = "Flips a node's wall clock between two times, several times a second. Reads must not become stale.",
    };

    protected override TimeSpan OffsetAt(int step, TimeSpan elapsed) => step % 2 == 0 ? TimeSpan.FromSeconds(Seconds) : TimeSpan.Zero;
}
