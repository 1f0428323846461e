using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Situations;

/// <summary>
/// Predicts the combinations of phase, event and faults that a plan will cover. Used only to choose plans.
/// </summary>
internal static class ExpectedSituations
{
    /// <summary>How long a restart, an election and a member's return take on a fast node, in seconds.</summary>
    private const double Restart = 0.7, Election = 0.6, Rejoin = 1.5;

    public static ImmutableArray<Situation> Of(Plan plan)
    {
        var times = PlanTimes.Of(plan);
        var ends = plan.Steps.OfType<FaultEndStep>().ToDictionary(end => end.Fault, end => times[end.Id].TotalSeconds, StringComparer.Ordinal);
        var course = new SituationTimeline();
        foreach (var step in plan.Steps)
        {
            var time = times[step.Id].TotalSeconds;
            if (step is FaultBeginStep begin)
                AddFault(course, begin, time, ends[begin.Id], plan.Settings.Nodes);
            if (step is not RolloutStep { Action: not RolloutAction.ConfirmCapability and var action })
                continue;
            course.Events.Add((time, Situation.KeyOperation));
            if (ReachedSituations.FindNewPhase(course, action) is { } phase)
                course.Phases.Add((time, phase));
        }

        return course.ToSituations();
    }

    private static void AddFault(SituationTimeline course, FaultBeginStep step, double from, double to, int nodes)
    {
        var fault = step.Fault;
        var hitsLeader = fault.Targets.Contains(FaultTarget.Leader) || fault.Targets.Length == nodes
            || (fault.Targets.Contains(FaultTarget.Observed) && step.When.On == Moment.NewLeader);
        var healed = to + (fault.WipesNodes ? Rejoin : fault.RestartsNodes ? Restart : 0);
        if (fault.TransfersLeadership || (hitsLeader && fault.DisablesNodes))
        {
            var elected = from + (fault.TransfersLeadership ? 0 : Election);
            course.Events.Add((elected, Situation.Election));
            healed = Math.Max(healed, elected);
        }

        if (fault.WipesNodes)
            course.Events.AddRange([(to, Situation.MembershipChange), (healed, Situation.MembershipChange)]);
        if (fault.WipesNodes || fault.ForcesSnapshot)
            course.Events.Add((healed, Situation.SnapshotInstall));
        course.Faults.Add((from, healed, fault, hitsLeader));
    }
}
