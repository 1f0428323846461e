using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Restarts all nodes right after the key bootstrap. Extracted from <see cref="RestartAfterEntry"/>, so that a known
/// issue here does not block that scenario's later steps.
/// </summary>
internal sealed class RestartAfterBootstrap : Scenario
{
    public override string Name => "restart-after-bootstrap";

    public override string Summary =>
        "Kills and restarts all nodes after the bootstrap, before any client writes again. Every node must start.";

    public override ImmutableArray<string> Ids => ["H-02", "D-122"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node starts when the last entry in its log is the bootstrap.", ["refusals"]),
    ];

    public override void Write(Script script)
    {
        var idle = script.RollOut(RolloutAction.ConfirmCapability).Begin(new Idle(), script.Everyone);
        script.RollOut(RolloutAction.Bootstrap).Do(new Kill(), 0, script.Everyone).End(idle).Grow(10).RollOut();
    }
}
