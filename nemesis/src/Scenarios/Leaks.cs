using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Repeats a load cycle and measures resources after each, to detect leaks. For comparability, each measurement follows
/// a snapshot and has the same leader. The first cycle is a warm-up.
/// </summary>
internal sealed class Leaks : Scenario
{
    private const int Cycles = 7;
    private const uint FirstFreeKey = 5;

    public override string Name => "leaks";

    public override string Summary =>
        "Repeats one cycle of load, forwarding, dropped clients, leader changes, rotations and snapshots, without "
        + "restarts. Nothing may grow from cycle to cycle.";

    public override ImmutableArray<string> Ids => ["D-191"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("No node leaks memory, goroutines, threads or descriptors.", [LeakChecker.Title]),
        new("No cutover or rotation stalls writes.", [StallChecker.Title]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { SnapshotCount = 200, CatchUpEntries = 100 };

    public override void Write(Script script)
    {
        script.RollOut();
        for (var (cycle, key) = (0, FirstFreeKey); cycle < Cycles; cycle++)
        {
            script.Grow(10).Do(new RogueClient { SkipsSubscribe = true }, 0, script.Everyone);
            foreach (var node in script.Everyone.Concat(script.Everyone))
                script.Do(new MakeLeader(), 0, node).Grow(10);
            script.Take(RolloutAction.RotateStorage, key++).Take(RolloutAction.RotateRaft, key++);
            script.Grow(100).WaitForSnapshot().Do(new ResourceCheckpoint(), 0, script.Everyone);
        }

        script.Grow(10);
    }
}
