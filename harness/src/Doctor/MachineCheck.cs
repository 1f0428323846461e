using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Decides before nodes start whether this machine can hold them, and how many clusters at once.</summary>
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

    /// <summary>Returns how many of the wanted jobs fit side by side, which is at least one.</summary>
    /// <param name="nodes">The nodes of one job.</param>
    /// <param name="print">Receives the reason if there are fewer.</param>
    public int FitJobs(int wanted, int nodes, Action<string> print)
    {
        var (scarcest, jobs) = resources.Where(one => !one.IsPerProcess)
            .Select(one => (Resource: one, Jobs: (int)Math.Clamp(one.ReadFree() / (one.Usual * nodes), 1, wanted)))
            .MinBy(fit => fit.Jobs);
        if (jobs < wanted)
            print($"Running {jobs} at a time instead of {wanted} ({scarcest.Name}). For more, {scarcest.Remedy}.");
        return jobs;
    }
}
