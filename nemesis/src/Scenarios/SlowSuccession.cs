using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Replaces the leader over slow links, to provoke stale reads before the new leader commits its first entry (Ongaro
/// 2014, §6.4).
/// </summary>
internal sealed class SlowSuccession : Scenario
{
    public override string Name => "slow-succession";

    public override string Summary =>
        "Three times, partitions and kills the leader while all links are slow. The new leader must not serve stale "
        + "reads.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-184"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A new leader serves no read until it has applied every write that its predecessor acknowledged.",
            ["linearizable"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Concurrency = 60, ElectionTimeout = TimeSpan.FromSeconds(0.6) };

    public override void Write(Script script)
    {
        var slowLink = new SlowLink { Delay = TimeSpan.FromSeconds(0.1) };
        script.RollOut();

        // The first slow writes are acknowledged after two delays, and the followers hear of that after three. Later
        // the writers move in step and pause, so a cut often finds no such write.
        foreach (var seconds in (double[])[0.24, 0.28, 0.32])
        {
            var (one, other) = (script.Grow(20).Begin(slowLink, FaultTarget.Follower(1)), script.Begin(slowLink, FaultTarget.Follower(2)));
            var cut = script.Pause(seconds).Begin(new PartitionHalves(), FaultTarget.Leader);

            // The reset loses the news of the last commits. The partition can then end, so that no client hangs on it
            // when the next leader is elected.
            script.Pause(0.1).Do(new Reset(), 0, FaultTarget.SameAs(cut));
            var kill = script.Begin(new Kill(), FaultTarget.SameAs(cut));
            script.End(cut).Elect().End(one, 0.3).End(other).End(kill);
        }
    }
}
