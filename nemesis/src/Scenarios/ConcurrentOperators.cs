using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Performs membership changes and the rollout with concurrent, uncoordinated admin calls to all nodes.
/// </summary>
internal sealed class ConcurrentOperators(bool hasGroups) : ProbeScenario
{
    public override string Name => hasGroups ? "concurrent-operators-groups" : "concurrent-operators";

    public override string Summary =>
        $"Sends membership changes to every node {(hasGroups ? "and each of three Raft groups " : "")}at once, and "
        + "then key changes, cutovers and reads of the keys.";

    public override ImmutableArray<string> Ids => [];

    protected override string Expected => "Only the leader makes changes, and every reply agrees with the log.";

    /// <summary>
    /// Sets a one-second election timeout, because the racing calls are not retried after a leader change.
    /// </summary>
    public override PlanSettings Settle(PlanSettings usual) => base.Settle(usual) with
    {
        ElectionTimeout = TimeSpan.FromSeconds(1),
        Groups = hasGroups ? usual.Groups ?? 3 : usual.Groups,
    };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.ConfirmCapability);
        script.Do(new MembershipRace(), 0, FaultTarget.Leader).Grow(20);

        // Several groups have no raft cutover.
        var last = hasGroups ? RolloutAction.RotateStorage : RolloutAction.RotateRaft;
        foreach (var action in RolloutAction.InOrder[1..(RolloutAction.InOrder.IndexOf(last) + 1)])
            script.Do(new KeyChangeRace { Action = action }, 0, FaultTarget.Follower(1)).RollOut(action).Rest(1);
    }
}
