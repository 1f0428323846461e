using System.ComponentModel;
using Elastickv.Jepsen.Nemesis.Clocks;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// The wall clock of a node runs too fast or too slow until it is wrong by <see cref="ClockFault.Seconds"/>, and is put right at the end. Most steps are too small for a guard against jumps.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClockDrift : MovingClockFault
{
    private static readonly TimeSpan Drifting = TimeSpan.FromSeconds(2);

    public override string Name => "clock-drift";

    public override string Summary =>
        "Makes a node's wall clock run fast or slow, then resets it. Reads must not become stale.";

    protected override TimeSpan OffsetAt(int step, TimeSpan elapsed) => TimeSpan.FromSeconds(Seconds) * Math.Min(1, elapsed / Drifting);
}
