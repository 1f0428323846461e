using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Kills the leader while followers hold the Raft cutover entry without knowing that it is committed (H-01). Slow links
/// widen the window in which the new leader has not applied it.
/// </summary>
internal sealed class CutoverInherited : Scenario
{
    public override string Name => "cutover-inherited";

    public override string Summary =>
        "With slow links, kills the leader before its followers learn that the Raft cutover is committed. The new "
        + "leader must encrypt its proposals.";

    public override ImmutableArray<string> Ids => ["H-01", "D-54"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A leader that has logged the cutover but not yet applied it proposes no cleartext.",
            ["envelopes", "canary-scan", "refusals"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Concurrency = 60, ElectionTimeout = TimeSpan.FromSeconds(1) };

    public override void Write(Script script)
    {
        var slowLink = new SlowLink { Delay = TimeSpan.FromSeconds(0.15) };
        script.RollOut(RolloutAction.RotateStorage);
        var (one, other) = (script.Begin(slowLink, FaultTarget.Follower(1)), script.Begin(slowLink, FaultTarget.Follower(2)));
        var cut = script.RollOut(RolloutAction.EnableRaftEnvelope).Begin(new PartitionLeader(), FaultTarget.Leader);
        var kill = script.Begin(new Kill(), FaultTarget.SameAs(cut));
        script.Elect().End(one, 0.5).End(other).End(cut).End(kill).RollOut();
    }
}
