using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Decides before nodes start whether this machine can hold them.</summary>
internal sealed class MachineCheck(IReadOnlyList<MachineResource> resources)
{
    public const int UsualNodes = 3;

    /// <summary>Checks the machine's limits, and the disk that will hold the nodes' files.</summary>
    public static MachineCheck With(MachineResource disk) => new([.. MachineResources.Limits, disk]);

    /// <param name="nodes">How many nodes will be processes of this machine.</param>
    /// <exception cref="ClusterException">They would certainly fail.</exception>
    public void Require(int nodes)
    {
        foreach (var resource in resources)
        {
            if (resource.Examine(nodes) is { Grade: Grade.Missing } found)
                throw new ClusterException($"{resource.Problem} ({found.Finding}): {found.Remedy}.");
        }
    }
}
