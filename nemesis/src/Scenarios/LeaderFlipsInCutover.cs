using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Transfers leadership repeatedly during the Raft cutover, so that proposals of several leaders are in flight.
/// </summary>
internal sealed class LeaderFlipsInCutover : Scenario
{
    public override string Name => "leader-flips-in-cutover";

    public override string Summary =>
        "Transfers leadership many times around the Raft cutover, under load. Writes must continue, and be encrypted "
        + "after the cutover.";

    public override ImmutableArray<string> Ids => ["H-01", "H-11", "D-49", "D-51", "D-54"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Across leader changes, writes continue and no entry after the cutover is cleartext.",
            ["envelopes", "canary-scan", "live", "refusals"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.RotateStorage);
        for (var flip = 0; flip < 4; flip++)
            script.Do(new TransferLeader(), 0.01, FaultTarget.Leader);
        script.RollOutAmid(new TransferLeader(), 0.002, 0, FaultTarget.Leader);

        // Whichever node took the call must serve again, so each leads once more.
        foreach (var node in script.Everyone)
            script.Do(new MakeLeader(), 0, node).Grow(20);
        script.RollOut();
    }
}
