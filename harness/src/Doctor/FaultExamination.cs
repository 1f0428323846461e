using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Volumes;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Reports which faults a machine supports, with a reason and remedy for the others.</summary>
internal static class FaultExamination
{
    private const string Subject = "faults";

    /// <summary>
    /// Reports which faults the process driver supports here. Tests power loss on a real temporary volume.
    /// </summary>
    public static async Task<IEnumerable<Examination>> ExamineProcessesAsync(ImmutableArray<Fault> faults) =>
        Examine(faults, MachineAbilities.OfProcesses with { PowerObstacle = await VolumeProbe.ObstacleAsync() });

    internal static IEnumerable<Examination> Examine(ImmutableArray<Fault> faults, MachineAbilities machine)
    {
        var undone = faults.Where(fault => fault.ObstacleOn(machine) is not null).ToLookup(fault => fault.ObstacleOn(machine)!, fault => fault.Name);
        return undone
            .Select(names => new Examination(Subject, Grade.Limited, $"cannot inject {string.Join(", ", names)}: {names.Key.Reason}", names.Key.Remedy))
            .Prepend(new Examination(Subject, Grade.Good, string.Create(CultureInfo.InvariantCulture, $"{faults.Length - undone.Sum(names => names.Count())} of {faults.Length} can be injected")));
    }
}
