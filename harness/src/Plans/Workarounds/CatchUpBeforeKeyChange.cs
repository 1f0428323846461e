using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <inheritdoc cref="Workaround.CatchUpBeforeKeyChange"/>
internal sealed class CatchUpBeforeKeyChange() : WorkaroundHooks(Workaround.CatchUpBeforeKeyChange)
{
    private const string Awaited = "every node to catch up";

    /// <summary>A snapshot interval so large that a run takes no automatic snapshot.</summary>
    private const int NoSnapshots = 1_000_000;

    /// <summary>The rollout steps that change every node's sidecar.</summary>
    private static ImmutableArray<string> KeyChanges { get; } = RolloutAction.InOrder[1..];

    public override IEnumerable<AvoidedFault> ListWindows(PlanSettings settings) =>
        KeyChanges.Select(step => new AvoidedFault(SelectLag(settings)) { From = step, Until = step });

    public override IEnumerable<AvoidedSubject> ListUntested(PlanSettings settings) =>
        settings.Unencrypted ? [] : [new AvoidedSubject(SelectLag(settings), "not during a key change")];

    /// <summary>
    /// Disables snapshots in a scenario that makes a node lag during a key change, unless it sets its own snapshot
    /// interval.
    /// </summary>
    public override PlanSettings AdaptScenario(PlanSettings settings, PlanSettings usual, ImmutableArray<Step> steps) =>
        settings.SnapshotCount == usual.SnapshotCount && LagsDuringKeyChange(steps)
            ? settings with { SnapshotCount = NoSnapshots }
            : settings;

    public override async Task<bool> BeforeStepAsync(string action, NodeReadiness nodes, CancellationToken stop)
    {
        if (!KeyChanges.Contains(action))
            return true;
        using var wait = Run.BeginWait(Awaited);
        var behind = await nodes.WaitAsync(
            (leader, token) => nodes.FindLaggingAsync(leader, nodes.Healthy, token), stop);
        return RecordWait(action, Awaited, behind);
    }

    /// <summary>The faults that must not overlap a key change. Lag is harmless while no log is compacted.</summary>
    private static string SelectLag(PlanSettings settings) =>
        settings.Tuning.EntriesPerSnapshot >= (ulong)(NoSnapshots / settings.GroupCount)
            ? AvoidedFault.Snapshots
            : AvoidedFault.Lagging;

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
