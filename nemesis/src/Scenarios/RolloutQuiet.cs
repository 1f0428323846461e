using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Runs the rollout under load without faults, as the baseline for all other scenarios.</summary>
internal sealed class RolloutQuiet : Scenario
{
    /// <summary>
    /// The number of log entries to wait for in each phase, so that slow nodes also get enough writes.
    /// </summary>
    private const int EntriesPerPhase = 60;

    public override string Name => "rollout-quiet";

    public override string Summary => "Runs the whole rollout under load with no faults. Every check must pass.";

    public override ImmutableArray<string> Ids => ["D-29", "D-45", "D-47", "D-49", "D-50", "D-123"];

    public override void Write(Script script)
    {
        foreach (var action in RolloutAction.InOrder)
            script.RollOut(action).Grow(EntriesPerPhase);
    }
}
