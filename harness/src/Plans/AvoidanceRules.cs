using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>
/// The windows in which a plan injects no fault: those that known issues list, and those around each key change that
/// <see cref="Workaround.CatchUpBeforeKeyChange"/> needs.
/// </summary>
internal static class AvoidanceRules
{
    /// <summary>With so many entries between snapshots, a run takes none by itself.</summary>
    private const int NoSnapshots = 1_000_000;

    /// <summary>The rollout steps that change every node's sidecar.</summary>
    public static ImmutableArray<string> KeyChanges { get; } = RolloutAction.InOrder[1..];

    public static IEnumerable<(Avoidance Avoidance, AvoidedFault Rule)> Of(PlanSettings settings) =>
        from avoidance in settings.Avoid
        from rule in avoidance.Faults.Concat(AroundKeyChanges(avoidance, settings))
        select (avoidance, rule);

    /// <summary>The faults that must not overlap a key change. Lag is harmless while no log is compacted.</summary>
    public static string SelectLag(PlanSettings settings) =>
        settings.Tuning.EntriesPerSnapshot >= (ulong)(NoSnapshots / settings.GroupCount)
            ? AvoidedFault.Snapshots
            : AvoidedFault.Lagging;

    /// <summary>
    /// A scenario that is about a fault during a key change gives up snapshots instead of that fault.
    /// </summary>
    public static PlanSettings KeepOverlaps(PlanSettings settings, ImmutableArray<Step> steps) =>
        settings.Uses(Workaround.CatchUpBeforeKeyChange) && LagsDuringKeyChange(steps)
            ? settings with { SnapshotCount = NoSnapshots }
            : settings;

    private static IEnumerable<AvoidedFault> AroundKeyChanges(Avoidance avoidance, PlanSettings settings) =>
        avoidance.Workarounds.Contains(Workaround.CatchUpBeforeKeyChange)
            ? KeyChanges.Select(step => new AvoidedFault(SelectLag(settings)) { From = step, Until = step })
            : [];

    private static bool LagsDuringKeyChange(ImmutableArray<Step> steps)
    {
        var lagging = new AvoidedFault(AvoidedFault.Lagging);
        var changes = steps.OfType<RolloutStep>().Where(step => KeyChanges.Contains(step.Action))
            .Select(step => step.Id).ToHashSet(StringComparer.Ordinal);
        return steps.OfType<FaultBeginStep>().Where(begin => lagging.Selects(begin.Fault)).Any(begin =>
            changes.Contains(begin.When.During ?? "")
            || steps.SkipWhile(step => step.Id != begin.Id)
                .TakeWhile(step => (step as FaultEndStep)?.Fault != begin.Id)
                .Any(step => changes.Contains(step.Id) || step is FaultBeginStep { Fault.MayTakeStep: true }));
    }
}
