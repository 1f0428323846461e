using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>Predicts which parts of a plan will go untested.</summary>
internal static class PlanCoverage
{
    /// <summary>
    /// The faults and rollout steps of a plan that the node does not support or the machine does not allow, under the
    /// names that the run would report. Faults that the plan avoids altogether are left out.
    /// </summary>
    public static ImmutableArray<Untested> FindSkipped(
        Plan plan, MachineAbilities machine, NodeAbilities node, NodeProfile profile) =>
    [
        .. plan.Steps.Select(step => step switch
        {
            FaultBeginStep { Fault: var fault } when FindAvoidance(plan.Settings, fault) is null =>
                FindUnsupportedReason(fault, machine, node, profile),
            RolloutStep { Action: RolloutAction.RetireStorage } =>
                FindMissingCall(RolloutAction.RetireStorage, AdminCall.Retire, profile)
                ?? FindMissingCall(RolloutAction.RetireStorage, AdminCall.Rewrite, profile),
            RolloutStep { Action: var action } when RolloutAction.OptionalCall(action) is { } call =>
                FindMissingCall(action, call, profile),
            _ => null,
        }).OfType<Untested>().DistinctBy(untested => (untested.Reason, untested.Name)),
    ];

    /// <summary>Why a fault cannot be injected; null if it can.</summary>
    internal static Untested? FindUnsupportedReason(Fault fault, MachineAbilities machine, NodeAbilities node, NodeProfile profile)
    {
        if (fault.ObstacleOn(machine) is { } unavailable)
            return new Untested(UntestedReason.Unavailable, fault.Name, $"{unavailable}");
        if (fault.ObstacleIn(node) is { } obstacle)
        {
            var reason = obstacle.IsMissingProgram ? UntestedReason.Unavailable : UntestedReason.Unsupported;
            return new Untested(reason, fault.Name, $"{obstacle}");
        }

        return fault.OptionalCall is { } call ? FindMissingCall(fault.Name, call, profile) : null;
    }

    /// <summary>The avoidance that rules a fault out for the whole run; null if there is none.</summary>
    internal static Avoidance? FindAvoidance(PlanSettings settings, Fault fault) => settings.Avoid.FirstOrDefault(avoidance =>
        avoidance.Faults.Any(rule => rule is { From: null, Until: null } && rule.Selects(fault))
        || (avoidance.LeadersApart && fault.ScattersLeaders)
        || (avoidance.AcrossGroups && fault.InterruptsCommits)
        || (fault.OptionalCall is { } call && avoidance.Commands.Contains(call, StringComparer.OrdinalIgnoreCase)));

    internal static IEnumerable<AvoidedSubject> ListAvoided(PlanSettings settings) =>
        from avoidance in settings.Avoid
        from subject in List(avoidance, settings)
        select subject with { Reason = $"{subject.Reason}{FormatIssueSuffix(avoidance)}" };

    internal static string FormatIssueSuffix(Avoidance avoidance) =>
        avoidance.Issue.Length == 0 ? "" : $" (known issue {avoidance.Issue})";

    private static IEnumerable<AvoidedSubject> List(Avoidance avoidance, PlanSettings settings)
    {
        foreach (var command in avoidance.Commands)
            yield return new AvoidedSubject(command, "never sent");
        foreach (var pair in settings.Dense ? avoidance.Pairs : [])
            yield return new AvoidedSubject(pair, "never released together");
        foreach (var kind in settings.Dense ? avoidance.Names : [])
            yield return new AvoidedSubject($"{kind} names", "never used by colliding requests");
        foreach (var name in settings.Overlap ? avoidance.Settings : [])
            yield return new AvoidedSubject(name, "this setting is never drawn");
        foreach (var rule in avoidance.Faults)
            yield return new AvoidedSubject(rule.Fault, rule.DescribeWindow());
        if (avoidance.LeadersApart && settings.GroupCount > 1)
            yield return new AvoidedSubject("leaders-apart", "one node is kept as the leader of all Raft groups");
        if (avoidance.AcrossGroups && settings.GroupCount > 1)
            yield return new AvoidedSubject("across-groups", "no request spans Raft groups");
        var workarounds = WorkaroundCatalogue.Create(avoidance);
        foreach (var subject in workarounds.SelectMany(workaround => workaround.ListUntested(settings)))
            yield return subject;
        if (!avoidance.NodeArgs.IsEmpty)
            yield return new AvoidedSubject(
                "node-args", $"nodes always run with {string.Join(' ', avoidance.NodeArgs)}");
        foreach (var (name, value) in avoidance.NodeEnv)
            yield return new AvoidedSubject(name, $"always set to {value}");
    }

    private static Untested? FindMissingCall(string name, string call, NodeProfile profile) =>
        profile.UnimplementedCalls.Contains(call)
            ? new Untested(UntestedReason.Unsupported, name, profile.Features.DescribeMissing(call))
            : null;
}
