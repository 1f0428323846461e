using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>
/// Records started processes on disk, so that a later run can kill orphans. Each file is named
/// <c>PID-STARTTIME-NUMBER</c> after the suite's process, and holds the boot id and one <c>PID STARTTIME</c> line per
/// child.
/// </summary>
internal sealed class ProcessRegistry : IDisposable
{
    private const string Subfolder = "elastickv-jepsen/processes";
    private const string BootIdFile = "/proc/sys/kernel/random/boot_id";
    private static readonly TimeSpan DeathLimit = TimeSpan.FromSeconds(10);
    private static int _opened;

    private readonly Lock _lock = new();
    private readonly string _path;
    private readonly StreamWriter _file;

    private ProcessRegistry(string path)
    {
        _path = path;
        _file = new StreamWriter(new FileStream(path, FileMode.Create, FileAccess.Write, FileShare.Read)) { AutoFlush = true };
        _file.WriteLine(BootId());
    }

    /// <summary>
    /// The per-user registry folder: <c>elastickv-jepsen/processes</c> under <c>$XDG_STATE_HOME</c>,
    /// <c>~/.local/state</c> or a temporary folder, whichever is the first that can be written.
    /// </summary>
    public static string DefaultFolder
    {
        get
        {
            var state = Environment.GetEnvironmentVariable("XDG_STATE_HOME");
            var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
            string?[] roots = [state, Directory.Exists(home) ? Path.Combine(home, ".local", "state") : null];
            return roots.Where(root => !string.IsNullOrEmpty(root))
                    .Select(root => Path.Combine(root!, Subfolder))
                    .FirstOrDefault(folder => FolderSpace.IsWritable(folder) && FolderSpace.ReadFreeBytes(folder) > 0)
                ?? Path.Combine(Path.GetTempPath(), Environment.UserName, Subfolder);
        }
    }

    public static ProcessRegistry Open(string folder)
    {
        Directory.CreateDirectory(folder);
        var own = ProcessIdentity.Own;
        var name = string.Create(CultureInfo.InvariantCulture, $"{own.Pid}-{own.StartTime}-{Interlocked.Increment(ref _opened)}");
        return new ProcessRegistry(Path.Combine(folder, name));
    }

    /// <summary>
    /// Kills and returns the orphaned processes of dead runs, and deletes those runs' registry and debugger files. Both
    /// PID and start time must match.
    /// </summary>
    public static IReadOnlyList<ProcessIdentity> ReapLeftovers(string folder)
    {
        var reaped = new List<ProcessIdentity>();
        if (!Directory.Exists(folder))
            return reaped;
        foreach (var path in Directory.GetFiles(folder))
        {
            var owner = OwnerOf(path);
            if (owner is { IsAlive: true })
                continue;
            reaped.AddRange(Leftovers(path).Where(KillAndWait));
            if (owner is not null)
                DebuggerFiles.RemoveOf(owner);
            File.Delete(path);
        }
        return reaped;
    }

    public void Add(ProcessIdentity process)
    {
        lock (_lock)
            _file.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{process.Pid} {process.StartTime}"));
    }

    /// <summary>Deletes the registry file. All recorded processes must have exited.</summary>
    public void Dispose()
    {
        lock (_lock)
            _file.Dispose();
        File.Delete(_path);
    }

    private static ProcessIdentity? OwnerOf(string path) => Path.GetFileName(path).Split('-') is [var pid, var start, _] ? ProcessIdentity.Parse(pid, start) : null;

    private static IEnumerable<ProcessIdentity> Leftovers(string path)
    {
        var lines = ReadLines(path);
        // Ids and start times of an earlier boot mean nothing now.
        if (lines.Length == 0 || lines[0] != BootId())
            return [];
        return lines.Skip(1)
            .Select(line => line.Split(' ') is [var pid, var start] ? ProcessIdentity.Parse(pid, start) : null)
            .OfType<ProcessIdentity>()
            // PID 1 is never a child, although the suite itself may be PID 1.
            .Where(process => process is { Pid: > 1, IsAlive: true });
    }

    private static string[] ReadLines(string path)
    {
        try
        {
            return File.ReadAllLines(path);
        }
        catch (FileNotFoundException)
        {
            // Another run that starts at this moment was faster.
            return [];
        }
    }

    private static bool KillAndWait(ProcessIdentity process)
    {
        if (!Signals.Send(process.Pid, Signal.Kill))
            return false;
        // Ports and files are free only once it is really gone.
        SpinWait.SpinUntil(() => !process.IsAlive, DeathLimit);
        return true;
    }

    private static string BootId() => File.ReadAllText(BootIdFile).Trim();
}
