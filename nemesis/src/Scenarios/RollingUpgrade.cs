using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Enables the encryption flags one node at a time, completes the rollout, and checks that a downgrade is refused.
/// </summary>
internal sealed class RollingUpgrade : Scenario
{
    public override string Name => "rolling-upgrade";

    public override string Summary =>
        "Runs the cluster without encryption flags, adds them one node at a time under load, completes the rollout and "
        + "then tries a downgrade. The downgraded node must refuse to start.";

    public override ImmutableArray<string> Ids => ["D-151"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Nodes with and without encryption flags serve together before the rollout; after it, a node without the "
            + "flags refuses to start.",
            ["refusals", "live", "linearizable", "durable"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        var plain = script.Everyone.ToDictionary(node => node, node => script.Begin(new Upgrade(), node));
        script.Grow(60);
        foreach (var node in script.Everyone)
            script.End(plain[node]).Grow(30);
        script.RollOut().Do(new DroppedFlags { Way = DroppedFlags.Every[0] }, 0, script.Everyone[0]).Grow(10);
    }
}
