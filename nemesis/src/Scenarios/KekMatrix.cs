using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Starts a node with each kind of invalid KEK file, which it must refuse before writing anything.</summary>
internal sealed class KekMatrix : Scenario
{
    public override string Name => "kek-matrix";

    public override string Summary =>
        "Starts a node with each of nine wrong, missing, malformed or world-readable KEK files. It must refuse each "
        + "start.";

    public override ImmutableArray<string> Ids => ["D-96", "D-98", "D-99", "D-105"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node with a wrong or insecure KEK file refuses to start and changes no file.", ["refusals"]),
        new("Each refusal has its own reason.", ["probes"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        script.RollOut();
        foreach (var way in WrongKek.Every)
            script.Do(new WrongKek { Way = way }, 0, FaultTarget.Follower(1)).Grow(5);
    }
}
