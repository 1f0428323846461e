using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Checks that writes succeed when the Raft groups have leaders on different nodes, as elections eventually cause.
/// </summary>
internal sealed class LeadersApart : Scenario
{
    public override string Name => "leaders-apart";

    public override string Summary =>
        "Gives three Raft groups three different leaders, and writes to every group through every node.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Clients are served wherever the leaders of the groups are.", ["shards"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual with { Groups = usual.Groups ?? 3 };

    public override void Write(Script script)
    {
        script.Do(new ScatterLeaders(), 0, FaultTarget.Leader).Grow(60);
    }
}
