using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Pauses a leader beyond its read lease. The lease is the election timeout minus 300 ms (spec §13.2), so this needs a
/// longer timeout than other scenarios.
/// </summary>
internal sealed class LeaseOutslept : Scenario
{
    public override string Name => "lease-outslept";

    public override string Summary =>
        "Twice pauses a leader that holds a read lease until a new one is elected, then resumes it while partitioned. "
        + "It must not serve stale reads.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-184"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A leader's lease expires before another leader can be elected.", ["linearizable"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { ElectionTimeout = TimeSpan.FromSeconds(0.6) };

    public override void Write(Script script) => StaleLeader.PauseLeaderTwice(script);
}
