using System.Collections.Immutable;
using System.ComponentModel;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>The control of all other scenarios: what fails here needs no fault.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RolloutQuiet : Scenario
{
    /// <summary>A node with slow writes would otherwise pass through a phase with a handful of them.</summary>
    private const int EntriesOfAPhase = 60;

    public override string Name => "rollout-quiet";

    public override string Summary => "Runs the whole rollout under load with no faults. Every check must pass.";

    public override ImmutableArray<string> Ids => ["D-29", "D-45", "D-47", "D-49", "D-50", "D-123"];

    public override void Write(Script script)
    {
        foreach (var action in RolloutAction.InOrder)
            script.RollOut(action).Grow(EntriesOfAPhase);
    }
}
