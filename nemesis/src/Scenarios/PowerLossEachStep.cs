using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Cuts power after each acknowledged rollout step, to check that the log, the sidecar and its directory were synced.
/// </summary>
internal sealed class PowerLossEachStep : Scenario
{
    public override string Name => "power-loss-each-step";

    public override string Summary =>
        "Cuts power to all nodes as soon as each rollout step is acknowledged. No acknowledged write or step may be "
        + "lost.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-05", "D-80", "D-81", "D-82", "D-84"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Every acknowledged write and rollout step survives a power loss.",
            ["durable", "linearizable", "sidecars", "refusals", "nonces"]),
    ];

    public override void Write(Script script)
    {
        foreach (var action in RolloutAction.InOrder[1..])
            script.RollOut(action).Do(new PowerLoss(), 0, script.Everyone).Grow(30);
    }
}
