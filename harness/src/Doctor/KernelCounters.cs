using System.Globalization;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Reads the load, free memory and threads from <c>/proc</c> and control groups of either version.</summary>
/// <remarks>A number that cannot be read limits nothing.</remarks>
/// <param name="root">The prefix of all paths; empty but in tests.</param>
internal sealed class KernelCounters(string root)
{
    private readonly string[] _memoryGroups = ListGroups(root, "memory", "memory.stat");
    private readonly string[] _pidGroups = ListGroups(root, "pids", "pids.max");

    /// <summary>The control group with the lowest CPU quota, and that quota in cores.</summary>
    private readonly (string Folder, double? Cores) _quota = ListGroups(root, "cpu", "cpu.stat")
        .Select(group => (group, Cores: ReadQuota(group))).Where(one => one.Cores > 0)
        .OrderBy(one => one.Cores).FirstOrDefault();

    public static KernelCounters Local { get; } = new("");

    /// <summary>Returns the bytes that new processes can get. The page cache and swap count as free.</summary>
    public long ReadFreeMemory()
    {
        var info = ReadText($"{root}/proc/meminfo");
        var free = _memoryGroups.Select(ReadFreeMemory).Append(Find(info, "MemAvailable:") << 10).Min();
        return (free + ((Find(info, "SwapFree:") ?? 0) << 10)) ?? long.MaxValue;
    }

    /// <summary>Counts the host's threads, but the caller, that run or wait for a processor or a disk.</summary>
    public (double Tasks, int Processors) CountActiveTasks()
    {
        var lines = ReadText($"{root}/proc/stat").Split('\n').Where(line => line is ['c' or 'p', ..]).ToList();
        var text = string.Join('\n', lines);
        return (
            Math.Max(0, (Find(text, "procs_running") ?? 0) + (Find(text, "procs_blocked") ?? 0) - 1),
            lines.Count(line => line is ['c', 'p', 'u', not ' ', ..]));
    }

    /// <summary>Returns the CPU quota, and in how many periods it was used up; null without a quota.</summary>
    public (double Cores, long ThrottledPeriods)? ReadCpuQuota() => _quota is (var folder, { } cores)
        ? (cores, Find(ReadText($"{folder}/cpu.stat"), "nr_throttled") ?? 0)
        : null;

    public long CountOutOfMemoryKills() => _memoryGroups.Take(1)
        .SelectMany(group => (string[])[$"{group}/memory.events", $"{group}/memory.oom_control"])
        .Append($"{root}/proc/vmstat")
        .Select(path => Find(ReadText(path), "oom_kill"))
        .FirstOrDefault(count => count is not null) ?? 0;

    /// <param name="userLimit">The limit of the user's threads, from which root is exempt.</param>
    public long CountFreeThreads(uint user, long userLimit) => _pidGroups
        .Select(group => ReadNumber($"{group}/pids.max") - ReadNumber($"{group}/pids.current"))
        .Append(user == 0 || userLimit == long.MaxValue ? null : CountFreeThreadsOf(user, userLimit))
        .Min() ?? long.MaxValue;

    public int CountOpenFiles(int pid) => ListEntries($"{root}/proc/{pid}/fd").Length;

    private long CountFreeThreadsOf(uint user, long limit)
    {
        // Reading every process is slow, and needless if the threads of all users leave enough.
        const int Plenty = 1024;
        if (ReadText($"{root}/proc/loadavg").Split(' ', '/') is [_, _, _, _, var all, ..]
            && limit - Parse(all) is > Plenty and var free)
            return free;
        return limit - ListEntries($"{root}/proc")
            .Where(path => Parse(Path.GetFileName(path)) is not null)
            .Select(path => ReadText($"{path}/status"))
            .Where(status => Find(status, "Uid:") == user)
            .Sum(status => Find(status, "Threads:") ?? 0);
    }

    private static long? ReadFreeMemory(string group)
    {
        var use = ReadText($"{group}/memory.stat");
        return (ReadNumber($"{group}/memory.max") ?? ReadNumber($"{group}/memory.limit_in_bytes"))
            - (Find(use, "total_rss") ?? Find(use, "anon"))
            - (Find(use, "total_shmem") ?? Find(use, "shmem") ?? 0);
    }

    private static double? ReadQuota(string group) => ReadText($"{group}/cpu.max").Split(' ') is [var time, var period]
        ? (double?)Parse(time) / Parse(period)
        : (double?)ReadNumber($"{group}/cpu.cfs_quota_us") / ReadNumber($"{group}/cpu.cfs_period_us");

    /// <summary>Lists the folder of this process's control group, and then those of its ancestors.</summary>
    private static string[] ListGroups(string root, string controller, string file) =>
    [
        .. from line in ReadText($"{root}/proc/self/cgroup").Split('\n')
           let fields = line.Split(':', 3)
           where fields.Length == 3 && (fields[1].Length == 0 || fields[1].Split(',').Contains(controller))
           let names = fields[2].Split('/', StringSplitOptions.RemoveEmptyEntries)
           from depth in Enumerable.Range(0, names.Length + 1).Reverse()
           let folder = Path.Join([$"{root}/sys/fs/cgroup", fields[1], .. names[..depth]])
           where File.Exists($"{folder}/{file}")
           select folder,
    ];

    private static long? Find(string text, string name) => text.Split('\n')
        .Select(line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
        .Where(words => words.Length > 1 && words[0] == name)
        .Select(words => Parse(words[1]))
        .FirstOrDefault();

    private static long? Parse(string text) => long.TryParse(text, CultureInfo.InvariantCulture, out var n) ? n : null;

    private static long? ReadNumber(string path) => Parse(ReadText(path));

    private static string ReadText(string path) => TryRead(File.ReadAllText, path) ?? "";

    private static string[] ListEntries(string path) => TryRead(Directory.GetFileSystemEntries, path) ?? [];

    private static T? TryRead<T>(Func<string, T> read, string path)
    {
        try
        {
            return Path.Exists(path) ? read(path) : default;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return default;
        }
    }
}
