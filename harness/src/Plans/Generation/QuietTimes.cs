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
        var change = slots.FindLastIndex(ReplacesLeader);
        return settings.UsesWorkarounds && change + 1 < slots.Count && IsLag(slots[change + 1])
            ? [cutover]
            : [cutover, change];
    }

    /// <summary>
    /// Workarounds make a plan overrun, so a follower's lag takes the place of the quiet after the leader change. It
    /// lasts until the new leader has committed hundreds of entries, and the majority owes service meanwhile.
    /// </summary>
    public static void MoveLagAfterLeaderChange(List<Slot> slots, PlanSettings settings)
    {
        var (lag, change) = (slots.FindLastIndex(IsLag), slots.FindLastIndex(ReplacesLeader));
        var cutover = slots.FindIndex(slot => slot.Action == RolloutAction.EnableRaftEnvelope);
        if (!settings.UsesWorkarounds || Total(settings) == TimeSpan.Zero || lag < 0 || change <= cutover)
            return;
        var stepsDone = slots.Take(change + 1).Count(slot => slot.Action is not null);
        if (!new AllowedMoments(settings).AllowsAfter(slots[lag].Episode!, stepsDone))
            return;
        slots.Insert(change + 1, slots[lag]);
        slots.RemoveAt(lag < change ? lag : lag + 1);
    }

    private static bool IsLag(Slot slot) =>
        slot is { Action: null, Episode.Parts: [{ Fault.ForcesSnapshot: true, Entries: > 0 }] };

    private static bool ReplacesLeader(Slot slot) => slot.Episode?.Parts.Any(part =>
        part.Fault is { IsEssential: true, RestartsNodes: false }
            or { IsEssential: true, Targets: [FaultTarget.Leader] }) == true;
}
