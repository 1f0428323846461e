using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Crashes a node between successive writes to its log, sidecar and store. Requires a node with crash points.
/// </summary>
internal sealed class KilledAtEachStep : Scenario
{
    /// <summary>
    /// The disk operations at which to crash. The first few belong to startup, which writes the sidecar.
    /// </summary>
    private static readonly ImmutableArray<int> Steps = [1, 2, 3, 4, 5, 8, 12, 20];

    public override string Name => "killed-at-each-step";

    public override string Summary =>
        "After the Raft cutover, crashes a node at eight points between its file writes, fsyncs and renames. It must "
        + "recover each time.";

    public override ImmutableArray<string> Ids => ["D-47", "D-80", "D-84", "D-85"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A node recovers from a crash at any point and loses no acknowledged write.",
            ["refusals", "durable", "linearizable", "sidecars"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad();

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableRaftEnvelope);
        foreach (var step in Steps)
            script.Do(new KillAtStep { Step = step }, 1, FaultTarget.Follower(1)).Grow(5);
        script.RollOut();
    }
}
