using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Where a classic plan leaves the cluster alone for long enough to tell an outage from an election. The next fault
/// would often end the outage. Nothing is drawn for it, so a seed keeps its faults.
/// </summary>
internal static class QuietTimes
{
    public static readonly TimeSpan Length = TimeSpan.FromSeconds(8);

    /// <summary>A shorter plan would be mostly quiet.</summary>
    private static readonly TimeSpan LeastTimeLimit = TimeSpan.FromSeconds(40);

    public static bool Fit(PlanSettings settings) => settings.TimeLimit >= LeastTimeLimit;

    public static TimeSpan Total(PlanSettings settings) => settings.EveryPhase && Fit(settings) ? 2 * Length : default;

    /// <summary>The positions of the slots that quiet follows: the raft cutover, and the last leader change.</summary>
    public static int[] Place(List<Slot> slots, PlanSettings settings)
    {
        if (!settings.EveryPhase || !Fit(settings))
            return [];
        var cutover = slots.FindIndex(slot => slot.Action == RolloutAction.EnableRaftEnvelope);
        return [cutover, slots.FindLastIndex(ReplacesLeader)];
    }

    private static bool ReplacesLeader(Slot slot) => slot.Episode?.Parts.Any(part =>
        part.Fault is { IsEssential: true, RestartsNodes: false }
            or { IsEssential: true, Targets: [FaultTarget.Leader] }) == true;
}
