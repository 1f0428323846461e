using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Points;

/// <summary>A fault that needs an instrumented node.</summary>
internal abstract record PointFault : NodeFault
{
    public sealed override Obstacle? ObstacleIn(NodeAbilities node) =>
        node.Points is null ? new Obstacle("the node has no points", PointProtocol.Remedy) : null;
}
