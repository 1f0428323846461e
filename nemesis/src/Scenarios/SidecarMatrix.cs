using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Starts a node with each kind of invalid sidecar. It uses a follower, to avoid elections.</summary>
internal sealed class SidecarMatrix : Scenario
{
    public override string Name => "sidecar-matrix";

    public override string Summary =>
        "Starts a node with nine invalid versions of its keys.json, which it must refuse, and with a world-readable "
        + "one, which it may accept.";

    public override ImmutableArray<string> Ids => ["D-88", "D-105", "D-107", "D-108", "D-109", "D-110", "D-111", "H-12"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node with an invalid sidecar refuses to start and changes no file.", ["refusals"]),
        new("Each refusal has its own reason.", ["probes"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        script.RollOut();
        foreach (var way in ForgedSidecar.Ways)
            script.Do(new ForgedSidecar { Way = way }, 0, FaultTarget.Follower(1)).Grow(5);
    }
}
