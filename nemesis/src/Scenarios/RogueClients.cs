using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Checks that nodes survive clients that disconnect mid-request or while subscribed.</summary>
internal sealed class RogueClients : Scenario
{
    public override string Name => "rogue-client";

    public override string Summary =>
        "Sends a follower and the leader malformed requests and a SUBSCRIBE from clients that then disconnect. Both "
        + "must keep running.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node survives any client input and keeps serving other clients.", ["refusals", "live"]),
    ];

    /// <summary>
    /// Sends the malformed requests with other clients paused, because their commands can mask a crash on disconnect.
    /// </summary>
    public override void Write(Script script)
    {
        foreach (var target in new[] { FaultTarget.Follower(1), FaultTarget.Leader })
        {
            var idle = script.Begin(new Idle(), script.Everyone);
            script.Do(new RogueClient(), 0.5, target).End(idle).Grow(30);
        }

        script.RollOut();
    }
}
