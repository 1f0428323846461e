using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Kills a learner as soon as it reports its first snapshot, which must then be durable. Runs before data keys exist,
/// so that missing keys cannot mask the result.
/// </summary>
internal sealed class LearnerCrashes : Scenario
{
    /// <summary>
    /// The number of kills. Several are needed because an internal entry, appended about once a second, may arrive
    /// between the snapshot and the kill.
    /// </summary>
    private const int Attempts = 5;

    public override string Name => "learner-crashes";

    public override string Summary =>
        "Five times, kills a learner right after it installs its first snapshot, before any entry follows. It must "
        + "restart and catch up.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-81"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node whose log ends with a received snapshot starts, catches up and can be promoted.", ["refusals", "live", "replicas"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithSnapshots();

    public override void Write(Script script)
    {
        script.Grow(90);
        for (var attempt = 0; attempt < Attempts; attempt++)
            script.Do(new Learner { KilledAfterSnapshot = true }, 0, FaultTarget.Follower(1)).Grow(30);
        script.RollOut();
    }
}
