using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Checks that a stopped cluster can be restored from only its disk copies and the KEK.</summary>
internal sealed class RestoreFromBackup : Scenario
{
    public override string Name => "cold-restore";

    public override string Summary =>
        "After the rollout, destroys the stopped cluster and starts it from copies of its disks, "
        + "first without the KEK and then with it.";

    public override ImmutableArray<string> Ids => ["D-96", "D-162"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Without the KEK no node starts.", ["refusals"]),
        new("With it, every acknowledged value can be read.", ["linearizable", "durable"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual with { Workload = "cold-values,registers", SnapshotCount = 200 };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(60).RollOut().Grow(150);
        script.Do(new ColdRestore(), 0, script.Everyone).Elect().Grow(60);
    }
}
