using System.Collections.Immutable;
using System.ComponentModel;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Whoever forgets a flag must not get a node that goes on in the clear.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FlagsDropped : Scenario
{
    public override string Name => "flags-dropped";

    public override string Summary =>
        "After the rollout, starts a node with five combinations of its encryption flags missing. It must refuse each "
        + "start.";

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
        // At first only the log shows that the disk is encrypted, since the snapshot is older than the bootstrap.
        script.WaitForSnapshot().RollOut().Do(new DroppedFlags { Way = DroppedFlags.All }, 0, FaultTarget.Follower(1));
        foreach (var way in DroppedFlags.Every)
            script.Do(new DroppedFlags { Way = way }, 0, FaultTarget.Follower(1));
        script.Grow(5);
    }
}
