using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Deletes the leader's sidecar after a restart, when it has a registered non-zero epoch that the rebuild must not
/// reuse.
/// </summary>
internal sealed class WipedAfterRestart : Scenario
{
    public override string Name => "wiped-after-restart";

    public override string Summary =>
        "After the rollout, restarts all nodes and writes again, then deletes the leader's keys.json. The rebuilt file "
        + "must not reuse an epoch.";

    public override ImmutableArray<string> Ids => ["D-94", "D-122"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A rebuilt sidecar continues above every epoch that the node has used.",
            ["refusals", "nonces", "writer-registry"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut().Grow(10).Do(new Kill(), 0, script.Everyone);
        script.Elect().Grow(60).Do(new WipeSidecar(), 0, FaultTarget.Leader).Grow(30);
    }
}
