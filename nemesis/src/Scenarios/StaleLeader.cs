using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Resumes a paused and deposed leader while it is partitioned, to check that it confirms its leadership before serving
/// clients.
/// </summary>
internal sealed class StaleLeader : Scenario
{
    /// <summary>
    /// The seconds that the old leader stays partitioned after resuming: long enough to distinguish a lease that never
    /// expires from one renewed once.
    /// </summary>
    private const double PartitionAfterWaking = 4;

    public override string Name => "stale-leader";

    public override string Summary =>
        "Three times pauses the leader until a new one is elected, then resumes it while partitioned, the last time "
        + "briefly and with new requests waiting. It must not serve stale reads or acknowledge writes.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-182", "D-184"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A leader that was deposed while paused does not serve stale reads or acknowledge writes.",
            ["linearizable", "durable"]),
    ];

    public override void Write(Script script)
    {
        PauseLeaderTwice(script);

        // Requests from before the pause may rightly see old values. These are newer than the successor's writes, and
        // still wait for a quorum when the news of the new term arrives.
        var idle = script.Begin(new Idle(), FaultTarget.Leader);
        var pause = script.Begin(new Pause(), FaultTarget.SameAs(idle));
        var cut = script.Begin(new PartitionLeader(), FaultTarget.SameAs(idle));
        script.Elect().Grow(20).End(idle).End(pause, 0.2).End(cut, 0.1).Grow(30);
    }

    internal static void PauseLeaderTwice(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope);
        PauseLeader(script);
        script.RollOut();
        PauseLeader(script);
    }

    private static void PauseLeader(Script script)
    {
        var pause = script.Begin(new Pause(), FaultTarget.Leader);
        var cut = script.Begin(new PartitionLeader(), FaultTarget.SameAs(pause));
        script.Elect().Grow(20).End(pause).End(cut, PartitionAfterWaking).Grow(30);
    }
}
