using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>The key operations that a swarm plan adds after the rollout. Like its faults, they are left out where they do not fit.</summary>
internal sealed class OptionalSteps(Plan plan, FaultDriver faults)
{
    /// <summary>Returns whether a step is left out, and records why.</summary>
    public bool TryDrop(RolloutStep step, bool isTimeUp)
    {
        if (FindReason(step, isTimeUp) is not { } reason)
            return false;
        faults.Timeline.RecordData(RunEventKind.Note, StepDropped.Name, [], new StepDropped(step.Action, reason));
        return true;
    }

    private string? FindReason(RolloutStep step, bool isTimeUp)
    {
        if (!plan.Settings.Overlap || (step.Key is null && RolloutAction.InOrder.Contains(step.Action)))
            return null;
        if (isTimeUp)
            return "the time limit was reached";
        return step.Action == RolloutAction.RewrapKeys && FollowsMissingFault(step) ? "not every node was given the new KEK" : null;
    }

    /// <summary>Whether one of the faults between a step and the key operation before it was left out.</summary>
    private bool FollowsMissingFault(Step step) => plan.Steps
        .Where(earlier => earlier is not RolloutStep && step.When.After.Contains(earlier.Id))
        .Any(earlier => faults.WasLeftOut(earlier.Id) || FollowsMissingFault(earlier));
}
