using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Kills the leader right after the Raft cutover. Its successor must encrypt proposals even if it has not yet applied
/// that entry.
/// </summary>
internal sealed class NewLeaderAfterCutover : Scenario
{
    public override string Name => "new-leader-after-cutover";

    public override string Summary =>
        "Kills the leader as soon as the Raft cutover is acknowledged, then its successor, while clients write. Each "
        + "new leader must encrypt its proposals.";

    public override ImmutableArray<string> Ids => ["H-01", "D-48", "D-54"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A leader elected right after the cutover encrypts its first proposal.",
            ["envelopes", "canary-scan", "refusals"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableRaftEnvelope);
        for (var leaders = 0; leaders < 2; leaders++)
        {
            var kill = script.Begin(new Kill(), FaultTarget.Leader);
            script.Elect().Grow(50).End(kill);
        }

        script.RollOut();
    }
}
