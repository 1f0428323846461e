using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Deletes a node's sidecar in every phase. The node must refuse to start until it is rebuilt, and must then reuse no
/// nonce.
/// </summary>
internal sealed class WipedSidecar : Scenario
{
    public override string Name => "wiped-sidecar";

    public override string Summary =>
        "In every phase from the bootstrap on, deletes a node's keys.json. The node must refuse to start until the "
        + "file is rebuilt.";

    public override ImmutableArray<string> Ids => ["D-84", "D-87", "D-94", "D-95"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node whose sidecar is missing refuses to start until the sidecar is rebuilt.", ["refusals"]),
        new("Each refusal has its own reason.", ["probes"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        foreach (var action in RolloutAction.InOrder[1..])
            script.RollOut(action).Grow(10).Do(new WipeSidecar(), 0, script.Random.Pick(script.Everyone));
    }
}
