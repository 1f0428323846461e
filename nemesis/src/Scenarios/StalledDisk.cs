using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Stalls the leader's disk, which forces an election, and then all disks, after which timed-out requests may still
/// commit.
/// </summary>
internal sealed class StalledDisk : Scenario
{
    public const string Title = "stalled-disk";

    public override string Name => Title;

    public override string Summary =>
        "Stalls the leader's disk for 35 s, and then every disk, while clients wait for the nodes' own timeouts.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => [];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad() with
    {
        Groups = null,
        Workload = "registers,list-append,dynamodb,s3,sqs",
        Concurrency = 8 * usual.Nodes,
        ElectionTimeout = null,
    };

    public override void Write(Script script) => script.RollOut().Grow(100)
        .Do(new StallDisk(), StallFault.UsualSeconds, FaultTarget.Leader).Elect().Grow(100)
        .Do(new StallDisk(), StallFault.UsualSeconds, script.Everyone).Elect().Grow(100).Rest(3);
}
