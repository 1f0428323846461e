using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Tests the startup validations that no other scenario covers, such as exhausted epochs and malformed KEK URIs.
/// </summary>
internal sealed class StartGuards : ProbeScenario
{
    public override string Name => "start-guards";

    public override string Summary =>
        "Starts a node with an exhausted epoch, another cutover than its snapshot's, invalid sidecar fields, a "
        + "compacted gap, a colliding id, an unknown snapshot header, KEKs from the environment and malformed "
        + "KEK URIs.";

    public override ImmutableArray<string> Ids => ["D-06", "D-09", "D-65", "D-106", "D-113"];

    protected override string Expected => "Each unsafe start is refused for its own reason, with exit code 1.";

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad().WithSnapshots();

    public override void Write(Script script) =>
        script.RollOut().WaitForSnapshot().Do(new TrialStarts(), 0, FaultTarget.Follower(1)).Grow(20);
}
