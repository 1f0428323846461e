using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Reports which client-supplied names stay readable on disk, since envelopes encrypt only values and not row keys.
/// </summary>
internal sealed class ReadableKeys : Scenario
{
    public override string Name => "readable-keys";

    public override string Summary =>
        "Writes markers as key names, set members, field names and the like after the rollout, and reports which a stolen disk shows.";

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("With --keys-in-scope, no part of a key is readable on a disk.", ["readable-keys"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual with { Workload = "key-parts,registers", SnapshotCount = 200 };

    public override void Write(Script script)
    {
        // Enough entries for two snapshots. It does not wait for one, since a known issue may rule snapshots out.
        script.RollOut().Grow(420).Do(new Restart(), 0, FaultTarget.Follower(1));
    }
}
