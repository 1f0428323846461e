using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Situations;

/// <summary>
/// Extracts the combinations of phase, event and faults that a run covered. Only faults with an observed effect count.
/// </summary>
internal static class ReachedSituations
{
    public static ImmutableArray<Situation> Of(Plan plan, ImmutableArray<RunEvent> timeline)
    {
        var planned = plan.Steps.OfType<FaultBeginStep>().ToDictionary(step => step.Id, step => step.Fault, StringComparer.Ordinal);
        var witnessed = timeline.Select(happened => happened.Data).OfType<FaultWitnessed>()
            .Where(result => result.Outcome == FaultOutcome.Witnessed)
            .Select(result => result.Step)
            .ToHashSet(StringComparer.Ordinal);
        var begun = new Dictionary<string, (double Time, bool HitsLeader)>(StringComparer.Ordinal);
        var course = new SituationTimeline();
        string? leader = null;
        foreach (var happened in timeline)
        {
            var time = happened.Time / 1e9;
            if (EventOf(happened) is { } name)
                course.Events.Add((time, name));
            switch (happened.Data)
            {
                case RaftObserved { Change: RaftChange.LeaderFound or RaftChange.LeaderElected }:
                    leader = happened.Nodes[0];
                    break;
                case RaftObserved { Change: RaftChange.LeaderLost }:
                    leader = null;
                    break;
                case RolloutEnded { Result: RolloutResult.Done } when FindNewPhase(course, happened.Name) is { } phase:
                    course.Phases.Add((time, phase));
                    break;
                case FaultBegan began when witnessed.Contains(began.Step) && planned.ContainsKey(began.Step):
                    begun[began.Step] = (time, leader is not null && happened.Nodes.Contains(leader));
                    break;
                case FaultEnded ended when begun.Remove(ended.Step, out var begin):
                    course.Faults.Add((begin.Time, time, planned[ended.Step], begin.HitsLeader));
                    break;
            }
        }

        return course.ToSituations();
    }

    /// <summary>
    /// Returns the phase that a rollout step starts; null if there is none or it was already reached.
    /// </summary>
    public static string? FindNewPhase(SituationTimeline course, string action) =>
        RolloutAction.InOrder.Contains(action) && RolloutPhase.Of(action) is { } phase && !course.Phases.Exists(known => known.Phase == phase)
            ? phase
            : null;

    private static string? EventOf(RunEvent happened) => happened.Data switch
    {
        RaftObserved { Change: RaftChange.LeaderElected } => Situation.Election,
        RaftObserved { Change: RaftChange.SnapshotInstalled } or SnapshotInstalled => Situation.SnapshotInstall,
        MembershipChanged { Failure: null } => Situation.MembershipChange,
        RolloutEnded { Result: RolloutResult.Done } when happened.Name != RolloutAction.ConfirmCapability => Situation.KeyOperation,
        _ => null,
    };
}
