using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Runs the rollout with values whose length or first byte resembles an envelope, to catch code that guesses whether a
/// value is encrypted.
/// </summary>
internal sealed class LargeAndOddValues : Scenario
{
    /// <summary>
    /// The maximum requests per second. Low because values average 20 kB and each node writes them twice.
    /// </summary>
    private const int Rate = 120;

    public override string Name => "large-and-odd-values";

    public override string Summary =>
        "Runs the rollout with values of 0 bytes to 1 MiB that start with 0x00, 0x01 or 0x02, then restarts each node. "
        + "Every value must be read back unchanged.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-12", "D-22", "D-23", "D-29"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Every value is read back byte for byte, whatever its length and first byte.",
            ["linearizable", "durable", "envelopes"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { ValueShape = ValueShape.Odd, Rate = Math.Min(usual.Rate, Rate) };

    public override void Write(Script script)
    {
        foreach (var action in RolloutAction.InOrder)
            script.RollOut(action).Grow(30);
        foreach (var node in script.Everyone)
            script.Do(new Kill(), 0, node).Grow(20);
    }
}
