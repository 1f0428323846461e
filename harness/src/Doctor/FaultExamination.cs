using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Volumes;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Which faults a machine lets be done, and for each of the others why not, and what would help.</summary>
public static class FaultExamination
{
    private const string Subject = "faults";

    /// <summary>Those that can be done to processes here. Whether a disk can lose its power is tried with a small file system, and not guessed.</summary>
    public static async Task<IEnumerable<Examination>> ExamineProcessesAsync(ImmutableArray<Fault> faults) =>
        Examine(faults, MachineAbilities.OfProcesses with { PowerObstacle = await VolumeProbe.ObstacleAsync() });

    /// <param name="faults">Everything that can go wrong.</param>
    /// <param name="machine">What the machine allows.</param>
    internal static IEnumerable<Examination> Examine(ImmutableArray<Fault> faults, MachineAbilities machine)
    {
        var undone = faults.Where(fault => fault.ObstacleOn(machine) is not null).ToLookup(fault => fault.ObstacleOn(machine)!, fault => fault.Name);
        return undone
            .Select(names => new Examination(Subject, Grade.Limited, $"cannot inject {string.Join(", ", names)}: {names.Key.Reason}", names.Key.Remedy))
            .Prepend(new Examination(Subject, Grade.Good, string.Create(CultureInfo.InvariantCulture, $"{faults.Length - undone.Sum(names => names.Count())} of {faults.Length} can be injected")));
    }
}
