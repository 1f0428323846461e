using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Clocks;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>Shifts a node's wall clock by a fixed offset until the fault is healed.</summary>
internal sealed record ClockJump : ClockFault
{
    internal override FaultDescription Description => new()
    {
        Name = "clock-jump",
        Group = FaultGroup.Clock,
        Summary = "Moves a node's wall clock forward or back by up to an hour, then resets it. Reads must not become "
            + "stale.",
    };

    /// <summary>
    /// Plans a leadership transfer midway through a clock jump on the leader, so that its successor inherits skewed
    /// timestamps, as in the clock-jump-leader scenario.
    /// </summary>
    public override Episode? PlanTogether(Chance chance, ImmutableArray<Fault> wanted)
    {
        if (chance.Nodes == 1 || wanted.OfType<TransferLeader>().FirstOrDefault() is not { } transfer)
            return null;
        var jump = PlanEpisode(chance).Parts[0];
        return new Episode(
            [
                jump with { Fault = jump.Fault with { Targets = [FaultTarget.Leader] } },
                new EpisodePart(transfer with { Targets = [FaultTarget.SameAs("")] }, jump.Lasts / 2, TimeSpan.Zero),
            ],
            TimeSpan.Zero);
    }

    protected override async Task<string?> HurtAsync(FaultScene scene, string node, CancellationToken cancellationToken)
    {
        await scene.Node(node).SetClockAsync(TimeSpan.FromSeconds(Seconds), cancellationToken);
        return string.Create(CultureInfo.InvariantCulture, $"by {Seconds:+0.###;-0.###} s");
    }
}
