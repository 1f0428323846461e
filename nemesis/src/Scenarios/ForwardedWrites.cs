using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Routes all client requests through followers, to check that forwarded writes are encrypted.</summary>
internal sealed class ForwardedWrites : Scenario
{
    public override string Name => "forwarded-writes";

    public override string Summary =>
        "Sends every request through a follower during and after the Raft cutover. Forwarded writes must be encrypted.";

    public override ImmutableArray<string> Ids => ["D-45", "D-48", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A forwarded write is encrypted like any other.",
            ["envelopes", "canary-scan"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.RotateStorage);
        var idle = script.Begin(new Idle(), FaultTarget.Leader);
        script.RollOut().Grow(150).End(idle);
    }
}
