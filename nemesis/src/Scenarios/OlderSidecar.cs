using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Restores a valid but outdated sidecar after each rollout step. The node must refuse it, even when the missed entry
/// is encrypted.
/// </summary>
internal sealed class OlderSidecar : Scenario
{
    public override string Name => "older-sidecar";

    public override string Summary =>
        "After each rollout step that follows the bootstrap, restores a node's keys.json from before that step. The "
        + "node must refuse to start.";

    public override ImmutableArray<string> Ids => ["H-02", "D-84", "D-86", "D-88", "D-89", "D-122"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node refuses to start if its sidecar lacks a rollout step that it has applied.", ["refusals"]),
        new("Each refusal has its own reason.", ["probes"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        // Use an untouched node last: one that was rolled back before may refuse because of its epochs instead.
        var nodes = script.Everyone.ToArray();
        script.Random.Shuffle(nodes);
        var last = nodes[^1];

        // The suite must have read the bootstrap's sidecars before the next step replaces them.
        script.RollOut(RolloutAction.Bootstrap).Pause(1);
        foreach (var action in RolloutAction.InOrder[2..^1])
            script.RollOut(action).Grow(10).Do(new RollbackSidecar(), 0, script.Random.Pick(nodes[..^1]));
        script.RollOut(RolloutAction.InOrder[^1]).Grow(10).Do(new RollbackSidecar(), 0, last);
    }
}
