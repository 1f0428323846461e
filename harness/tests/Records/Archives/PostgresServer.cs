using System.Diagnostics;

namespace Elastickv.Jepsen.Harness.Tests.Records.Archives;

/// <summary>
/// A PostgreSQL of a test's own, in a temporary folder. Where a machine has none, such tests are skipped, by name; where <c>ELASTICKV_JEPSEN_NEEDS_POSTGRES</c> is set, as in CI,
/// that is a failure.
/// </summary>
internal sealed class PostgresServer : IDisposable
{
    private const string NeededVariable = "ELASTICKV_JEPSEN_NEEDS_POSTGRES";
    private const string Debian = "/usr/lib/postgresql";

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-postgres-").FullName;
    private readonly string _programs;
    private readonly ServerPort _port = new();

    private PostgresServer(string programs)
    {
        _programs = programs;
        File.SetUnixFileMode(_folder, (UnixFileMode)0b111_111_111);
        Run("initdb", "-D", Data, "-U", "tester", "--auth=trust", "--no-sync");
        StartAgain();
    }

    public string Uri => $"postgres://tester:secret@127.0.0.1:{_port.Address.Port}/postgres";

    private string Data => Path.Combine(_folder, "data");

    public static PostgresServer Start()
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
            .Concat(Directory.Exists(Debian) ? Directory.GetDirectories(Debian).Select(version => Path.Combine(version, "bin")) : []);
        if (folders.FirstOrDefault(folder => File.Exists(Path.Combine(folder, "initdb"))) is { } programs)
            return new PostgresServer(programs);
        const string Missing = "There is no PostgreSQL on this machine: apt-get install postgresql";
        if (Environment.GetEnvironmentVariable(NeededVariable) is { Length: > 0 })
            Assert.Fail(Missing);
        Assert.Ignore(Missing);
        throw new InvalidOperationException(Missing);
    }

    /// <summary>As after a failure of its machine: what is open breaks off, and nothing is written any more.</summary>
    public void Kill()
    {
        // The first line of the file is the process.
        var id = int.Parse(File.ReadLines(Path.Combine(Data, "postmaster.pid")).First(), System.Globalization.CultureInfo.InvariantCulture);
        using var server = Process.GetProcessById(id);
        server.Kill(entireProcessTree: true);
        server.WaitForExit();
    }

    public void StartAgain() =>
        Run("pg_ctl", "-D", Data, "-w", "-t", "120", "-l", Path.Combine(_folder, "log"),
            "-o", $"-p {_port.Address.Port} -h 127.0.0.1 -k {_folder}", "start");

    public void Dispose()
    {
        if (File.Exists(Path.Combine(Data, "postmaster.pid")))
            Run("pg_ctl", "-D", Data, "-m", "immediate", "-w", "stop");
        _port.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>The server refuses to run as root.</summary>
    private void Run(string program, params string[] arguments)
    {
        var path = Path.Combine(_programs, program);
        var start = Environment.IsPrivilegedProcess
            ? new ProcessStartInfo("setpriv", ["--reuid=nobody", "--regid=nogroup", "--clear-groups", path, .. arguments])
            : new ProcessStartInfo(path, arguments);
        (start.WorkingDirectory, start.RedirectStandardOutput) = (_folder, true);
        using var process = Process.Start(start)!;
        var told = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.That(process.ExitCode, Is.Zero, $"{program} {string.Join(' ', arguments)}: {told}");
    }
}
