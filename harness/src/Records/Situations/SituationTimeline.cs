using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Records.Situations;

/// <summary>
/// A run's actual or predicted phases, faults and events, from which coverage situations are derived. Times are in
/// seconds.
/// </summary>
internal sealed class SituationTimeline
{
    /// <summary>
    /// How long after healing a fault still counts as active, in seconds, since polling detects events late.
    /// </summary>
    private const double Grace = 0.2;

    /// <summary>When each phase after the first was reached, in order.</summary>
    public List<(double Time, string Phase)> Phases { get; } = [];

    public List<(double From, double To, Fault Fault, bool HitsLeader)> Faults { get; } = [];

    public List<(double Time, string Event)> Events { get; } = [];

    public ImmutableArray<Situation> ToSituations() => [.. Events.OrderBy(happened => happened.Time).Select(SituationOf).Distinct()];

    /// <summary>
    /// Classifies an event by its phase and active faults. A rollout step counts toward the phase that it ends.
    /// </summary>
    private Situation SituationOf((double Time, string Event) happened)
    {
        var phase = Phases.FindLast(reached => reached.Time < happened.Time).Phase ?? Phase.Phase0;
        var active = Faults.FindAll(fault => fault.From <= happened.Time && happened.Time <= fault.To + Grace);
        var role = active.Count == 0 ? Situation.NoRole : active.Exists(fault => fault.HitsLeader) ? Situation.Leader : Situation.Follower;
        var streams = active.Select(fault => fault.Fault.Stream).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
        return new Situation(phase, happened.Event, role, string.Join(Situation.Separator, streams));
    }
}
