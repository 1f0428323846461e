using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Restarts all nodes while a rollout step is the last log entry, to test the startup comparison of sidecar and log.
/// </summary>
internal sealed class RestartAfterEntry : Scenario
{
    /// <summary>The number of entries between kills, enough to avoid a known issue with rapid restarts.</summary>
    private const int EntriesBetweenRestarts = 60;

    public override string Name => "restart-after-entry";

    public override string Summary =>
        "After each rollout step, kills and restarts all nodes before any client writes again. Every node must start.";

    public override ImmutableArray<string> Ids => ["H-02", "D-47", "D-55", "D-85", "D-122", "D-151"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node starts when the last entry in its log is a rollout step.", ["refusals"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.ConfirmCapability);
        foreach (var action in RolloutAction.InOrder[1..])
        {
            var idle = script.Begin(new Idle(), script.Everyone);
            script.RollOut(action).Do(new Kill(), 0, script.Everyone).End(idle).Grow(EntriesBetweenRestarts);
        }
    }
}
