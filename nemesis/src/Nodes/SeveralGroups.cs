using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Marks a fault as unsupported unless the cluster has several Raft groups.</summary>
internal static class SeveralGroups
{
    public static Obstacle? Require(PlanSettings settings) =>
        settings.GroupCount > 1 ? null : new Obstacle("it needs several Raft groups", "add --groups 3");
}
