using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Starts an encrypted node with each combination of missing encryption flags. It must refuse rather than run in
/// cleartext.
/// </summary>
internal sealed class FlagsDropped : Scenario
{
    public override string Name => "flags-dropped";

    public override string Summary =>
        "Starts a node without its encryption flags before the Raft cutover, and with every combination of them "
        + "missing after the rollout. It must refuse each start.";

    public override ImmutableArray<string> Ids => ["H-09", "D-102", "D-103", "D-104", "D-105"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "An encrypted node started without its encryption flags refuses to start and changes no file.",
            ["refusals", "canary-scan"]),
        new("Each refusal has its own reason.", ["probes"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad() with { SnapshotCount = 300 };

    public override void Write(Script script)
    {
        // Only the log shows at first that the disk is encrypted, then only the writer registry in the snapshot.
        var withoutFlags = new DroppedFlags { Way = DroppedFlags.All };
        script.WaitForSnapshot().RollOut(RolloutAction.RotateStorage).Do(withoutFlags, 0, FaultTarget.Follower(1));
        script.WaitForSnapshot().Do(withoutFlags, 0, FaultTarget.Follower(1)).RollOut().WaitForSnapshot();
        foreach (var way in DroppedFlags.Every)
            script.Do(new DroppedFlags { Way = way }, 0, FaultTarget.Follower(1));
        script.Grow(5);
    }
}
