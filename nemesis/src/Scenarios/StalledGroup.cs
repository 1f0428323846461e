using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Stalls one Raft group until cross-group transactions' locks expire in the others while their outcome is unknown.
/// </summary>
internal sealed class StalledGroup : Scenario
{
    public const string Title = "stalled-group";

    public override string Name => Title;

    public override string Summary =>
        "Stalls one Raft group for 35 s while transactions span it and the others: group 2 with an odd seed, and the "
        + "default group with an even one.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => [];

    public override PlanSettings Settle(PlanSettings usual) => usual with
    {
        Groups = usual.Groups ?? 3,
        Workload = "registers,bank,list-append,dynamodb",
        Concurrency = 8 * usual.Nodes,
        ElectionTimeout = null,
    };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(100)
        .Do(new StallGroup { RaftGroup = 1 + (int)(script.Seed % 2) }, StallFault.UsualSeconds, script.Everyone)
        .Elect().Rest(10);
}
