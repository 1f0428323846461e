using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// What a swarm plan leaves out when it falls behind: the rest of a slow stream of faults, and the key operations that it
/// adds after the rollout. That leaves time for its ending.
/// </summary>
/// <param name="plan">The plan.</param>
/// <param name="faults">Knows which faults were left out.</param>
/// <param name="elapsed">For how long the plan has run.</param>
internal sealed class OptionalSteps(Plan plan, FaultDriver faults, Func<TimeSpan> elapsed)
{
    /// <summary>Key operations go on until this multiple of the time limit.</summary>
    private const double KeyTimeFactor = 1.5;

    /// <summary>Whether an aimed fault or a quiet period was to follow a fault that was left out.</summary>
    public bool LacksCause(Step step) =>
        plan.Policy.DropsLateSteps && FindCause(step) is { } cause
        && faults.WasLeftOut(plan.Steps.OfType<FaultEndStep>().FirstOrDefault(end => end.Id == cause)?.Fault ?? cause);

    /// <summary>Whether the fault of a stream comes too late, once the key operations are over.</summary>
    public bool IsLate(FaultBeginStep step) =>
        plan.Policy.DropsLateSteps && step.When.At is not null && elapsed() > plan.Settings.TimeLimit
        && !plan.Policy.RequiredFaults.Contains(step.Fault.Name);

    /// <summary>Returns whether a step is left out, and records why.</summary>
    public bool TryDrop(RolloutStep step)
    {
        if (FindReason(step) is not { } reason)
            return false;
        faults.Timeline.RecordData(RunEventKind.Note, StepDropped.Name, [], new StepDropped(step.Action, reason));
        return true;
    }

    private static string? FindCause(Step step) => step switch
    {
        FaultBeginStep { When.On: not null } => step.When.During,
        WaitStep { When: { At: null, After: [var end] } } => end,
        _ => null,
    };

    private string? FindReason(RolloutStep step)
    {
        if (!plan.Policy.DropsLateSteps || (step.Key is null && RolloutAction.InOrder.Contains(step.Action)))
            return null;
        if (elapsed() > plan.Settings.TimeLimit * KeyTimeFactor)
            return "the time limit was reached";
        return step.Action == RolloutAction.RewrapKeys && FollowsMissingFault(step) ? "not every node was given the new KEK" : null;
    }

    /// <summary>Whether one of the faults between a step and the key operation before it was left out.</summary>
    private bool FollowsMissingFault(Step step) => plan.Steps
        .Where(earlier => earlier is not RolloutStep && step.When.After.Contains(earlier.Id))
        .Any(earlier => faults.WasLeftOut(earlier.Id) || FollowsMissingFault(earlier));
}
