using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Enables the Raft envelope before the storage envelope, to catch code that assumes that phase 2 implies phase 1.
/// </summary>
internal sealed class RaftBeforeStorage : Scenario
{
    public override string Name => "raft-before-storage";

    public override string Summary =>
        "Takes the raft cutover first, restarts a former leader and lets it lead, then takes the storage cutover.";

    public override ImmutableArray<string> Ids => ["D-05"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("With only the log encrypted, a node restarts and uses new nonces.", ["refusals", "nonces", "envelopes"]),
    ];

    /// <summary>Configures light load and no snapshots, so that the log keeps the nonces of both terms.</summary>
    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad() with { SnapshotCount = 1_000_000 };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.Bootstrap).Grow(20).Do(new EarlyRaftCutover(), 0, FaultTarget.Leader);

        // As a follower it can register its new epoch before it leads again.
        var transfer = script.Grow(30).Begin(new TransferLeader(), FaultTarget.Leader);
        var former = FaultTarget.SameAs(transfer);
        script.End(transfer).Elect().Do(new Kill(), 0, former).Grow(30).Pause(4).Do(new MakeLeader(), 0, former);
        script.Grow(30).RollOut(RolloutAction.EnableStorageEnvelope).Grow(30).RollOut();
    }
}
