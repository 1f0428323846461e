using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Adds fault-free periods to a generated plan. Each is long enough to tell an outage from an election. No random
/// numbers are drawn, so a seed still yields the same faults.
/// </summary>
internal static class QuietTimes
{
    public static readonly TimeSpan Length = TimeSpan.FromSeconds(8);

    /// <summary>The minimum time limit for adding quiet periods, which would dominate a shorter plan.</summary>
    private static readonly TimeSpan LeastTimeLimit = TimeSpan.FromSeconds(40);

    public static bool Fit(PlanSettings settings) => settings.TimeLimit >= LeastTimeLimit;

    public static TimeSpan Total(PlanSettings settings) => settings.EveryPhase && Fit(settings) ? 2 * Length : default;

    /// <summary>
    /// Returns the indexes of the slots followed by a quiet period: the Raft cutover and the last leader change.
    /// </summary>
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
    /// Shortens a plan that uses workarounds. A fault that makes a follower lag is moved to replace the fault-free
    /// period after the last leader change. Outages still show, since the majority must commit hundreds of entries
    /// meanwhile.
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
