using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Disks;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Corrupts a follower's store, snapshots, WAL and sidecar in turn, to check that it never serves damaged data.
/// </summary>
internal sealed class DamagedDisk : Scenario
{
    public override string Name => "damaged-disk";

    public override string Summary =>
        "Flips bits in a stopped follower's store, snapshots, WAL and sidecar in turn, then zeroes or truncates one of "
        + "them. Each time the node is restarted, made leader if possible, and replaced. It must never serve wrong "
        + "data.";

    public override ImmutableArray<string> Ids => ["D-19", "D-58"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A node with corrupt files refuses to start or returns errors; it never returns a wrong value or reports "
            + "an existing key as missing.",
            ["linearizable", "durable"]),
    ];

    /// <summary>
    /// Configures frequent snapshots to corrupt, and a long retained log so that no snapshot install repairs the
    /// damage.
    /// </summary>
    public override PlanSettings Settle(PlanSettings usual) =>
        usual.WithLightLoad().WithSnapshots() with { CatchUpEntries = 5000 };

    public override void Write(Script script)
    {
        script.RollOut().Grow(100);
        foreach (var way in Corrupt.Ways)
            script.Do(new Corrupt { Way = way }, 2, FaultTarget.Follower(1)).Grow(50);
        var last = new Corrupt { Way = script.Random.Pick(Corrupt.Ways), Damage = script.Random.NextBoolean() ? DamageKind.Zeroed : DamageKind.CutOff };
        script.Do(last, 2, FaultTarget.Follower(1)).Grow(50);
    }
}
