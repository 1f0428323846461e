using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>The table of what clusters need from this machine.</summary>
/// <remarks>
/// <see cref="MachineCheck"/> and the queue of work read it before nodes start, <see cref="ShortageWatch"/> while they
/// run, and <see cref="MachineExamination"/> for <c>doctor</c>.
/// </remarks>
internal static class MachineResources
{
    private const long Megabyte = 1 << 20, Gigabyte = 1 << 30;

    /// <summary>The size at which a node creates each segment of its Raft log. elastickv keeps a spare one.</summary>
    private const long Segment = 64_000_000;

    /// <summary>A node that needs more open files than this leaks them, which is no shortage of the machine.</summary>
    private const int OrdinaryOpenFiles = 1024;

    /// <summary>How Go and .NET report a failed allocation. .NET reports a failed new thread alike.</summary>
    private static readonly ImmutableArray<string> NoMemory =
    [
        "out of memory", "OutOfMemory", "cannot allocate memory", "failed to reserve", "failed to create CoreCLR",
        "failed to create new OS thread", "pthread_create failed",
    ];

    public static MachineResource OpenFiles { get; } = new(
        "open files",
        "The limit of open files is too low",
        "raise it with ulimit -n 4096, or docker run --ulimit nofile=4096",
        CountFreeFiles)
    {
        IsBytes = false,
        Minimum = 12,
        Usual = 80,
        Exhausted = 6,
        Scarce = OrdinaryOpenFiles / 2,
        Symptoms = ["too many open files", "could not load file", "unable to load shared library", .. NoMemory],
    };

    public static MachineResource Threads { get; } = new(
        "processes",
        "The limit of processes and threads is too low",
        "raise it with ulimit -u 4096, docker run --pids-limit 4096, or systemd's TasksMax",
        () => KernelCounters.Local.CountFreeThreads(
            ProcessLimits.GetUserId(), ProcessLimits.Read(ProcessLimits.Processes)))
    {
        IsBytes = false,
        Minimum = 7,
        Usual = 30,
        Exhausted = 1,
        Scarce = 256,
        Symptoms = ["resource temporarily unavailable", "cannot fork", .. NoMemory],
    };

    public static MachineResource Memory { get; } = new(
        "memory",
        "The machine has too little memory",
        "close other programs, raise the container's memory limit, or lower --nodes or --jobs",
        KernelCounters.Local.ReadFreeMemory)
    {
        Minimum = 10 * Megabyte,
        Usual = 200 * Megabyte,
        Unloaded = 64 * Megabyte,
        Scarce = Gigabyte,
        Symptoms = NoMemory,
    };

    public static MachineResource FileSize { get; } = OfProcess("file size", 'f', ProcessLimits.FileSize, Segment) with
    {
        Minimum = Segment,
        Scarce = long.MaxValue,
        Symptoms = ["file too large", "file length was too large"],
    };

    /// <summary>Everything but disks.</summary>
    public static ImmutableArray<MachineResource> Limits { get; } =
    [
        OpenFiles,
        Threads,
        OfProcess("address space", 'v', ProcessLimits.AddressSpace, 8 * Gigabyte),
        OfProcess("data size", 'd', ProcessLimits.Data, Gigabyte),
        Memory,
        FileSize,
    ];

    public static MachineResource TemporaryDisk =>
        Disk(Path.GetTempPath(), "free some space, or set TMPDIR to another folder");

    public static MachineResource StoreDisk(string store) =>
        Disk(store, "remove old runs with elastickv-jepsen prune, or choose another --store");

    public static MachineResource Disk(string folder, string remedy) =>
        new($"disk of {folder}", $"No space left in {folder}", remedy, () => FolderSpace.ReadFreeBytes(folder))
        {
            Minimum = Megabyte / 4,
            Usual = 2 * Segment,
            IsPerGroup = true,
            Exhausted = Megabyte / 2,

            // The allocation of a segment fails before the disk is full.
            Scarce = 128 * Megabyte,
            Symptoms = ["no space left on device", "disk is full"],
        };

    private static MachineResource OfProcess(string name, char flag, int limit, long usual) => new(
        name,
        $"The limit of {name} is too low",
        $"lift it with ulimit -{flag} unlimited",
        () => ProcessLimits.Read(limit))
    {
        IsPerProcess = true,
        Usual = usual,
        Scarce = 4 * usual,
        Symptoms = ["could not load file", .. NoMemory],
    };

    private static long CountFreeFiles()
    {
        var (own, limit) = (ProcessLimits.CountFreeDescriptors(), ProcessLimits.Read(ProcessLimits.OpenFiles));
        return own == 0 || limit >= OrdinaryOpenFiles
            ? own
            : NodeProcesses.Pids.Select(pid => limit - KernelCounters.Local.CountOpenFiles(pid)).Append(own).Min();
    }
}
