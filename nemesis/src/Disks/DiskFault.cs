using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Disks;

/// <summary>Base class for disk faults that require each node to have its own file system.</summary>
internal abstract record DiskFault : NodeFault
{
    public sealed override Obstacle? ObstacleOn(MachineAbilities machine) =>
        machine.PowerObstacle is { } reason
            ? new Obstacle(reason, "run as root, with loop devices, mkfs.ext4 and the nodes on this machine")
            : null;
}
