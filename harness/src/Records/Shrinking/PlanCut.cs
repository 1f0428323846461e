using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>
/// Removes steps from a plan. Dependents inherit a removed step's dependencies, which preserves the order of the rest.
/// </summary>
internal static class PlanCut
{
    /// <summary>Removes the inject, heal and capture steps of the given faults.</summary>
    public static Plan WithoutFaults(Plan plan, HashSet<string> faults) => Without(plan, step => step switch
    {
        FaultBeginStep begin => faults.Contains(begin.Id),
        FaultEndStep end => faults.Contains(end.Fault),
        CaptureStep capture => faults.Contains(capture.Fault),
        _ => false,
    });

    /// <summary>Removes the matching steps. Every remaining fault must keep its heal step.</summary>
    public static Plan Without(Plan plan, Func<Step, bool> isCut)
    {
        var cut = new Dictionary<string, Step>(StringComparer.Ordinal);
        var kept = ImmutableArray.CreateBuilder<Step>();
        foreach (var step in plan.Steps)
        {
            // Earlier steps are already rewired, so one level of substitution suffices.
            var joined = step with { When = Join(step.When, cut) };
            if (isCut(step))
                cut.Add(step.Id, joined);
            else
                kept.Add(Retarget(joined, cut));
        }

        var steps = kept.ToImmutable();
        return plan with { Steps = steps, Settings = plan.Settings with { Faults = [.. steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name).Distinct(StringComparer.Ordinal)] } };
    }

    private static Trigger Join(Trigger when, Dictionary<string, Step> cut)
    {
        if (!when.Awaited.Any(cut.ContainsKey))
            return when;
        var after = when.After.SelectMany(id => cut.TryGetValue(id, out var gone) ? gone.When.Awaited : [id]);
        if (when.During is not { } during || !cut.TryGetValue(during, out var moment))
            return when with { After = [.. after.Distinct(StringComparer.Ordinal)] };
        return when with
        {
            At = moment.When.At ?? when.At,
            After = [.. after.Concat(moment.When.After).Distinct(StringComparer.Ordinal)],
            During = moment.When.During,
            Entries = moment.When.Entries + when.Entries,
            Leader = moment.When.Leader || when.Leader,
            NoLeader = moment.When.NoLeader || when.NoLeader,
            Snapshot = moment.When.Snapshot || when.Snapshot,
            Log = when.Log ?? moment.When.Log,
            On = when.On ?? moment.When.On,
            Delay = moment.When.Delay + when.Delay,
        };
    }

    /// <summary>Replaces <c>same-as:</c> references to removed faults with those faults' targets.</summary>
    private static Step Retarget(Step step, Dictionary<string, Step> cut) => step is FaultBeginStep begin
        ? begin with { Fault = begin.Fault with { Targets = [.. begin.Fault.Targets.SelectMany(target => Resolve(target, cut)).Distinct(StringComparer.Ordinal)] } }
        : step is ActionStep { Target: { } node } action ? action with { Target = Resolve(node, cut)[0] }
        : step;

    private static ImmutableArray<string> Resolve(string target, Dictionary<string, Step> cut) =>
        FaultTarget.SameAsFault(target) is { } other && cut.GetValueOrDefault(other) is FaultBeginStep gone ? [.. gone.Fault.Targets.SelectMany(next => Resolve(next, cut))] : [target];
}
