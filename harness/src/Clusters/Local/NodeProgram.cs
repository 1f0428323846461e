using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net.Sockets;
using System.Text;
using Elastickv.Jepsen.Harness.Clusters.Builds;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Runs the node's executable, either as a server with its output logged or as an offline command.</summary>
internal sealed class NodeProgram(string path, ProcessRegistry registry, ImmutableDictionary<string, string> environment, TimeProvider time)
{
    private const int MaxOutput = 256 * 1024;

    // The exit codes of the shell when it cannot start a program.
    private const int CannotRun = 126;
    private const int NotFound = 127;

    /// <summary>
    /// The probe timeout, generous for loaded machines. It stops a binary that starts the node instead of printing
    /// help.
    /// </summary>
    private static readonly TimeSpan ProbeLimit = TimeSpan.FromSeconds(60);

    /// <summary>The working folder of each running process by PID, including offline commands.</summary>
    private ConcurrentDictionary<int, string> _folders = new();

    private int OutputLimit { get; init; } = MaxOutput;

    /// <exception cref="ClusterException">There is no such program, or this user may not run it.</exception>
    public static NodeProgram Find(
        string path, ProcessRegistry registry, ImmutableDictionary<string, string> environment, TimeProvider time)
    {
        // A build that is known stays usable while its file is missing, as during a rebuild.
        var file = NamedBuilds.Locate(path);
        if (Directory.Exists(file))
            throw new ClusterException($"node binary {path} is a directory: pass the executable to --node-binary");
        if (!File.Exists(file))
            throw new ClusterException(
                $"node binary {path} does not exist: build it or pass another path to --node-binary");
        const UnixFileMode Executable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
        if ((File.GetUnixFileMode(file) & Executable) == UnixFileMode.None)
            throw new ClusterException(
                $"node binary {path} is not executable: run chmod +x on it or pass another path to --node-binary");

        // Probes and other builds must not add to the coverage in a folder that the suite has inherited.
        return new NodeProgram(Path.GetFullPath(path), registry, environment, time).WithCoverFolder("");
    }

    /// <summary>Starts a node process and appends its output to the log.</summary>
    /// <param name="maxFileSize">See <see cref="StartChange.MaxFileSize"/>.</param>
    public NodeExecution Start(
        ImmutableArray<string> arguments,
        string folder,
        LogFile log,
        long? maxFileSize = null,
        Action<NodeExit>? exited = null)
    {
        var output = new ExitOutput();
        var command = new ProcessCommand(NamedBuilds.Locate(path), arguments, folder, environment);

        // The shell counts blocks of 512 bytes. With the signal ignored, a write past the limit returns an error.
        if (maxFileSize is { } bytes)
        {
            var script = $"trap '' XFSZ; ulimit -f {bytes / 512} && exec \"$@\"";
            command = command with { Program = "sh", Arguments = ["-c", script, "sh", command.Program, .. arguments] };
        }

        var process = Spawn(command, line =>
        {
            log.Append(line.Span);
            output.Add(Encoding.UTF8.GetString(line.Span));
        });
        return new NodeExecution(process, output, isLimited: maxFileSize is not null, exited);
    }

    /// <summary>Returns a copy with <c>GOCOVERDIR</c> set, unless the user has set it for the nodes.</summary>
    public NodeProgram WithCoverFolder(string folder) =>
        environment.GetValueOrDefault(GoRuntime.CoverVariable) is { Length: > 0 }
            ? this
            : With(GoRuntime.CoverVariable, folder);

    public NodeProgram With(string variable, string value) => new(path, registry, environment.SetItem(variable, value), time);

    /// <summary>
    /// Returns a copy with additional environment variables, which shares this instance's process table.
    /// </summary>
    public NodeProgram With(IEnumerable<KeyValuePair<string, string>> variables) =>
        new(path, registry, environment.SetItems(variables), time) { _folders = _folders };

    /// <summary>
    /// Returns a copy with defaults for the environment variables that the user has not set. A wrapper script keeps the
    /// user's <c>HOME</c>, which may hold the real binary or its interpreter.
    /// </summary>
    public NodeProgram WithDefaults(IEnumerable<KeyValuePair<string, string>> variables) =>
        With(variables.Where(variable => !environment.ContainsKey(variable.Key)
            && !(variable.Key.EndsWith("HOME", StringComparison.Ordinal) && IsScript())));

    private bool IsScript()
    {
        var named = NamedBuilds.Locate(path);
        using var file = File.Exists(named) ? File.OpenRead(named) : Stream.Null;
        return (file.ReadByte(), file.ReadByte()) is ('#', '!');
    }

    /// <summary>
    /// Returns the working folder of the process that opened a connection, or null if this program did not start that
    /// process.
    /// </summary>
    public async Task<string?> FindOpenerAsync(Socket accepted) =>
        await SocketOwner.FindAsync(accepted, () => _folders.Keys) is { } pid ? _folders.GetValueOrDefault(pid) : null;

    /// <summary>
    /// Runs the executable and returns its exit code and output. Kills it after <paramref name="limit"/>.
    /// </summary>
    public Task<CommandResult> RunAsync(
        ImmutableArray<string> arguments, string folder, TimeSpan limit, CancellationToken cancellationToken) =>
        RunAsync(arguments, folder, limit, log: null, cancellationToken);

    /// <summary>Runs the executable with a timeout, logging its output even if cancelled.</summary>
    public async Task<CommandResult> RunAsync(
        ImmutableArray<string> arguments, string folder, TimeSpan limit, LogFile? log,
        CancellationToken cancellationToken)
    {
        var output = new StringBuilder();
        var process = Spawn(new(NamedBuilds.Locate(path), arguments, folder, environment), line =>
        {
            log?.Append(line.Span);
            AppendOutput(output, line);
        });
        try
        {
            var code = await process.Exited.WaitAsync(limit, time, cancellationToken);
            lock (output)
                NodeProcesses.ReportExit(new CommandResult(code, output.ToString()));
        }
        catch (TimeoutException)
        {
            AppendOutput(output, Encoding.UTF8.GetBytes($"elastickv-jepsen: killed after {limit.TotalSeconds} s"));
        }
        finally
        {
            await process.KillAsync();
        }
        var exitCode = await process.Exited;
        lock (output)
            return new CommandResult(exitCode, output.ToString());
    }

    /// <summary>Runs the binary's help commands to discover its flags and capabilities.</summary>
    /// <exception cref="ClusterException">It cannot be run on this machine.</exception>
    public async Task<NodeCommandLine> ProbeAsync(string folder, CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(
            With(PointProtocol.Variable, PointProtocol.PrintDigest)
                .RunAsync(NodeCommandLine.HelpArguments, folder, ProbeLimit, cancellationToken),
            RunAsync(NodeCommandLine.ResyncProbeArguments, folder, ProbeLimit, cancellationToken));
        var (help, resync) = (answers[0], answers[1]);
        if (help.ExitCode is CannotRun or NotFound)
            throw new ClusterException(
                $"node binary {path} cannot be run on this machine: {FindScriptError() ?? help.Output.TrimEnd()}");
        return new NodeCommandLine(help.Output, resyncs: resync.ExitCode == 0);
    }

    public Task<CommandResult> PrintPointsAsync(string folder, CancellationToken cancellationToken)
    {
        var printing = environment.SetItem(PointProtocol.Variable, PointProtocol.PrintTable);
        return new NodeProgram(path, registry, printing, time) { OutputLimit = PointProtocol.MaxTableLength }
            .RunAsync(NodeCommandLine.HelpArguments, folder, ProbeLimit, cancellationToken);
    }

    /// <summary>
    /// Diagnoses a bad shebang line, which the shell reports only as "not found". Returns null if none is found.
    /// </summary>
    private string? FindScriptError()
    {
        using var file = File.OpenRead(path);
        var head = new byte[256];
        if (Encoding.UTF8.GetString(head, 0, file.Read(head)).Split('\n')[0] is not ['#', '!', .. var line])
            return null;
        if (line.EndsWith('\r'))
            return "it has Windows (CRLF) line ends; convert it with dos2unix";
        var interpreter = line.Trim().Split(' ', '\t')[0];
        return File.Exists(interpreter) ? null : $"its interpreter {interpreter} does not exist; correct its first line";
    }

    private ChildProcess Spawn(ProcessCommand command, Action<ReadOnlyMemory<byte>> log)
    {
        var process = ChildProcess.Start(command, registry, log);
        NodeProcesses.Add(process);
        _folders[process.Pid] = command.Folder;
        _ = process.Exited.ContinueWith(_ => _folders.TryRemove(process.Pid, out var _), TaskScheduler.Default);
        return process;
    }

    private void AppendOutput(StringBuilder output, ReadOnlyMemory<byte> line)
    {
        lock (output)
        {
            if (output.Length < OutputLimit)
                output.Append(Encoding.UTF8.GetString(line.Span)).Append('\n');
        }
    }
}
