using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Kills both followers and restarts one, so that the old leader is re-elected with uncommitted entries from an earlier
/// term (Raft §5.4.2).
/// </summary>
internal sealed class LeaderLeftAlone : Scenario
{
    public override string Name => "leader-left-alone";

    public override string Summary =>
        "Twice kills both followers under load, then restarts one, which re-elects the old leader. Entries from the "
        + "old term must be committed safely and applied once.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-181", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Entries from an earlier term are committed only together with an entry of the current term, and each is "
            + "applied once.",
            ["replicas", "envelopes", "linearizable"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Concurrency = 45 };

    public override void Write(Script script)
    {
        script.RollOut();
        for (var round = 0; round < 2; round++)
        {
            var late = script.Grow(40).Begin(new Kill(), FaultTarget.Follower(2));
            var first = script.Begin(new Kill(), FaultTarget.Follower(1));
            script.WaitForStepDown().End(first, 0.3).Elect().Grow(20).End(late);
        }
    }
}
