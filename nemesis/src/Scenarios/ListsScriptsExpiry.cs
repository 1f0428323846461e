using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Runs the rollout under lists, scripts and TTLs, to check that multi-row updates are atomic, applied once and expire
/// on time.
/// </summary>
internal sealed class ListsScriptsExpiry : Scenario
{
    /// <summary>The size of written values in bytes, well above the envelope's overhead.</summary>
    private const int ValueSize = 300;

    public override string Name => "lists-scripts-expiry";

    public override string Summary =>
        "Runs the rollout while clients append to lists, run scripts and transactions, and write keys with a TTL. Each "
        + "must be atomic, applied once and expire on time.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-23", "D-35", "D-36", "D-46", "D-181"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Appends, scripts and transactions are atomic and take effect once, and keys expire on time.",
            ["list-append", "bank", "expiry"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,list-append,bank,expiry", ValueSize = ValueSize };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(1500).RollOut();
}
