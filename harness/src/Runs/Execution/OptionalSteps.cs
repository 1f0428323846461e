using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Decides which faults and post-rollout key operations a random (swarm) plan skips when behind schedule, to leave time
/// for its final steps.
/// </summary>
/// <param name="elapsed">For how long the plan has run.</param>
internal sealed class OptionalSteps(Plan plan, FaultDriver faults, Func<TimeSpan> elapsed)
{
    /// <summary>The multiple of the time limit after which key operations are skipped.</summary>
    private const double KeyTimeFactor = 2;

    private readonly ConcurrentDictionary<string, bool> _dropped = new(StringComparer.Ordinal);
    private bool _isNodeBehind;

    private TimeSpan Length => faults.Scene.Profile.SwarmLength(plan.Settings.TimeLimit);

    /// <summary>Checks whether a step depends on a fault or key operation that was skipped.</summary>
    public bool LacksCause(Step step) =>
        plan.Policy.DropsLateSteps && FindCause(step) is { } cause
        && (_dropped.ContainsKey(cause)
            || faults.WasLeftOut(plan.Steps.OfType<FaultEndStep>().FirstOrDefault(end => end.Id == cause)?.Fault ?? cause));

    public string ExplainNotDue(Step step) =>
        LacksCause(step) ? "the step that it was to follow was left out" : "the time limit was reached";

    /// <summary>
    /// Checks whether an optional fault has missed its deadline, which is extended while key operations remain.
    /// </summary>
    public bool IsLate(FaultBeginStep step, bool areKeyStepsDone) =>
        plan.Policy.DropsLateSteps && step.When.At is not null
        && elapsed() > Length * (areKeyStepsDone ? 1 : KeyTimeFactor)
        && !step.Fault.UpgradesNode && !plan.Policy.RequiredFaults.Contains(step.Fault.Name);

    /// <summary>Skips an optional step if necessary, recording the reason. Returns whether it was skipped.</summary>
    public bool TryDrop(RolloutStep step)
    {
        if (FindReason(step) is not { } reason)
            return false;
        _dropped[step.Id] = true;
        faults.Timeline.RecordData(RunEventKind.Note, StepDropped.Name, [], new StepDropped(step.Action, reason));
        return true;
    }

    /// <summary>
    /// Skips an optional key operation because a node lags behind. Also skips all later key operations, which may need
    /// the skipped operation's key.
    /// </summary>
    public bool TryDropRest(RolloutStep step)
    {
        _isNodeBehind = true;
        return TryDrop(step);
    }

    private static string? FindCause(Step step) => step switch
    {
        FaultBeginStep { When.On: not null } => step.When.During,
        FaultBeginStep { When: { At: null, After: [_, var needed] } } => needed,
        WaitStep { When: { At: null, After: [var end] } } => end,
        _ => null,
    };

    private string? FindReason(RolloutStep step)
    {
        if (!plan.Policy.DropsLateSteps || (step.Key is null && RolloutAction.InOrder.Contains(step.Action)))
            return null;

        if (_isNodeBehind)
            return "a node did not catch up, and would have met a known issue";

        // A rewrap takes no time once the restarts before it are done.
        if (step.Action == RolloutAction.RewrapKeys)
            return FollowsMissingFault(step) ? "not every node was given the new KEK" : null;
        return elapsed() > Length * KeyTimeFactor ? "the time limit was reached" : null;
    }

    /// <summary>Checks whether a fault planned between this step and the previous key operation was skipped.</summary>
    private bool FollowsMissingFault(Step step) => plan.Steps
        .Where(earlier => earlier is not RolloutStep && step.When.After.Contains(earlier.Id))
        .Any(earlier => faults.WasLeftOut(earlier.Id) || FollowsMissingFault(earlier));
}
