using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Performs the rollout through the admin CLI and compares its output with the log.</summary>
internal sealed class OperatorCommands : ProbeScenario
{
    public override string Name => "operator-commands";

    public override string Summary =>
        "Takes the rollout through elastickv-admin (--admin-binary), and compares what it and the nodes report with "
        + "the log. Then tries compression and the write budget, if the build has them.";

    public override ImmutableArray<string> Ids => ["D-34", "D-91", "D-164", "D-167"];

    protected override string Expected => "The operator's commands work, and every reply agrees with the log.";

    /// <summary>
    /// Sets a one-second election timeout, because CLI commands are not retried after a leader change.
    /// </summary>
    public override PlanSettings Settle(PlanSettings usual) =>
        base.Settle(usual) with { ElectionTimeout = TimeSpan.FromSeconds(1) };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.ConfirmCapability);
        foreach (var action in RolloutAction.InOrder[1..])
        {
            script.Do(new OperatorStep { Action = action }, 0, FaultTarget.Leader).RollOut(action).Grow(10);
            if (action is RolloutAction.Bootstrap or RolloutAction.RotateRaft)
                script.Do(new AdminQueries(), 0, FaultTarget.Follower(1));
        }

        script.Do(new OptionalFeatures(), 0, FaultTarget.Follower(1)).Grow(20);
    }
}
