using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>
/// Checks that a plan's settings are within limits, its steps refer only to earlier ones, and every fault is healed.
/// </summary>
internal static partial class PlanValidator
{
    private const int MaxSteps = 10_000;

    /// <exception cref="PlanException">
    /// The plan is invalid. The message starts with <paramref name="source"/> and gives the first error.
    /// </exception>
    public static void Validate(Plan plan, string source)
    {
        try
        {
            if (plan.Version is < Plan.OldestVersion or > Plan.CurrentVersion)
                throw new PlanException($"it has version {plan.Version}, and this suite reads versions {Plan.OldestVersion} to {Plan.CurrentVersion}.");
            PlanLimits.Check(plan.Settings);
            if (plan.Steps.Length > MaxSteps)
                throw new PlanException($"it has {plan.Steps.Length} steps; at most {MaxSteps} are allowed.");
            CheckSteps(plan);
            if (plan.Settings.Unencrypted && plan.Steps.FirstOrDefault(NeedsEncryption) is { } step)
                throw new PlanException($"step {step.Id} needs encryption, but the plan is unencrypted; remove one of the two.");
        }
        catch (PlanException exception)
        {
            throw new PlanException($"{source}: {exception.Message}", exception);
        }
    }

    private static bool NeedsEncryption(Step step) => step is RolloutStep or FaultBeginStep { Fault.NeedsEncryption: true };

    private static void CheckSteps(Plan plan)
    {
        var seen = new Dictionary<string, Step>(StringComparer.Ordinal);
        var open = new HashSet<string>(StringComparer.Ordinal);
        var labels = new HashSet<string>([CaptureLabel.Final, CaptureLabel.LeftBehind], StringComparer.OrdinalIgnoreCase);
        var (rollout, keys) = (0, new KeyLifecycle());
        foreach (var step in plan.Steps)
        {
            if (step.When.Awaited.FirstOrDefault(awaited => !seen.ContainsKey(awaited)) is { } missing)
                throw new PlanException($"step {step.Id} waits for {missing}, which is not an earlier step.");
            if (!seen.TryAdd(step.Id, step))
                throw new PlanException($"two steps have the id {step.Id}.");
            if (step is FaultBeginStep begin)
                CheckFault(begin, plan.Settings, seen, open);
            else if (step is FaultEndStep end && !open.Remove(end.Fault))
                throw new PlanException($"step {end.Id} ends {end.Fault}, which is not an active fault at that point.");
            else if (step is RolloutStep action)
                rollout = CheckRollout(action, rollout, keys);
            else if (step is CaptureStep capture)
                CheckCapture(capture, seen, open, labels);
            else if (step is ActionStep feature)
                CheckAction(feature, plan.Settings, seen);
        }

        if (open.Count > 0)
            throw new PlanException($"fault {open.Order(StringComparer.Ordinal).First()} never ends.");
    }

    private static void CheckFault(FaultBeginStep step, PlanSettings settings, Dictionary<string, Step> seen, HashSet<string> open)
    {
        var fault = step.Fault;
        if (fault.Targets.IsDefaultOrEmpty)
            throw new PlanException($"step {step.Id} has no target.");
        if (fault.ObstacleWith(settings) is { } obstacle)
            throw new PlanException($"the fault {fault.Name} is impossible here: {obstacle}.");
        CheckTargets(step, fault.Targets, settings, seen);
        open.Add(step.Id);
    }

    private static void CheckTargets(
        Step step, IEnumerable<string> targets, PlanSettings settings, Dictionary<string, Step> seen)
    {
        foreach (var target in targets)
        {
            var known = target == FaultTarget.Leader
                || FaultTarget.LeaderGroup(target) <= settings.GroupCount
                || (target == FaultTarget.Observed && step is FaultBeginStep { When.On: not null })
                || (FaultTarget.FollowerOrdinal(target) is { } ordinal && ordinal < settings.Nodes)
                || (FaultTarget.SameAsFault(target) is { } other && seen.GetValueOrDefault(other) is FaultBeginStep)
                || NodeIds.All(settings.Nodes).Contains(target);
            if (!known)
                throw new PlanException(
                    $"step {step.Id} has the unknown target {target}; use leader, follower-1, n1, same-as:<an "
                    + "earlier fault>, or observed with a trigger that has \"on\".");
        }
    }

    private static void CheckAction(ActionStep step, PlanSettings settings, Dictionary<string, Step> seen)
    {
        CheckTargets(step, [step.Node], settings, seen);
        var problem = step switch
        {
            _ when !FolderName().IsMatch(step.Id) => "an id of at most 64 letters, digits and '-'",
            { Limit.TotalHours: <= 0 or > 24 } => "a timeout above 0 and up to 24h",
            ProgramStep { Program: var name } when name.Length == 0 || Path.GetFileName(name) != name =>
                "the program's file name without a folder; its path goes to --allow-program",
            ProgramStep { Args: { } words } when words.Any(word => word is null) => "only strings in \"args\"",
            CallStep call => FindProblem(call, seen),
            _ => null,
        };
        if (problem is not null)
            throw new PlanException($"step {step.Id} cannot be run: give it {problem}.");
    }

    private static string? FindProblem(CallStep step, Dictionary<string, Step> seen)
    {
        if (!MethodName().IsMatch(step.Call))
            return "a call of the form Service.Method, such as RaftAdmin.Status";
        var unknown = CallStep.Reference.Matches(step.Request).Select(match => match.Groups["step"].Value)
            .FirstOrDefault(id => id == step.Id || seen.GetValueOrDefault(id) is not CallStep);
        try
        {
            _ = step.CompileUntil();
            return unknown is null ? null : $"the id of an earlier call in place of {unknown}";
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            return $"a regular expression in \"until\" ({error.Message})";
        }
    }

    [GeneratedRegex(@"^\w+(\.\w+)+\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex MethodName();

    private static void CheckCapture(CaptureStep step, Dictionary<string, Step> seen, HashSet<string> open, HashSet<string> labels)
    {
        if (!open.Contains(step.Fault) || seen[step.Fault] is not FaultBeginStep fault)
            throw new PlanException(
                $"step {step.Id} captures disks during {step.Fault}, which is not an active fault at that point.");
        if (fault.Fault is { StopsNodes: false, ForcesSnapshot: false })
            throw new PlanException(
                $"step {step.Id} captures disks during {step.Fault} ({fault.Fault.Name}), which stops no node.");
        if (!FolderName().IsMatch(step.Label))
            throw new PlanException(
                $"step {step.Id} has the invalid label '{step.Label}': use at most 64 letters, digits and '-'.");
        if (!labels.Add(step.Label))
            throw new PlanException($"step {step.Id} has the label {step.Label}, which is already in use.");
    }

    [GeneratedRegex("^[A-Za-z0-9][A-Za-z0-9-]{0,63}\\z", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex FolderName();

    private static int CheckRollout(RolloutStep step, int taken, KeyLifecycle keys)
    {
        var known = RolloutAction.All;
        var position = known.IndexOf(step.Action);
        if (position < 0)
            throw new PlanException(
                $"step {step.Id} has the unknown action {step.Action}; use one of {string.Join(", ", known)}.");
        var isRolledOut = taken >= RolloutAction.InOrder.Length;
        if (step.Key is { } key && !(isRolledOut && keys.TryApply(step.Action, key)))
            throw new PlanException(
                $"step {step.Id} cannot have the key {key}: after {RolloutAction.RotateRaft}, a rotation may bring an id "
                + "above all earlier ones, and a retirement may end an inactive key of its purpose.");
        if (step.Key is not null || (isRolledOut && RolloutAction.Afterwards.Contains(step.Action)))
            return taken;
        if (position < taken)
            throw new PlanException($"step {step.Id} takes {step.Action} out of order; the order is {string.Join(", ", known)}.");
        return position + 1;
    }
}
