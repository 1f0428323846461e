using System.Runtime.CompilerServices;
using System.Text;
using Docker.DotNet;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

internal sealed class EngineContainers
{
    private const int MaxExecOutput = 1 << 20;

    /// <summary>
    /// The read buffer size, larger than any frame: a log line is at most 16 KB plus a timestamp, and an exec chunk 32
    /// KB.
    /// </summary>
    private const int FrameSize = 1 << 17;

    /// <summary>The error text when the runtime cannot pause a container within 250 ms, as on a busy machine.</summary>
    private const string NotFrozenYet = "unable to freeze";
    private const int PauseTries = 40;
    private static readonly TimeSpan PauseAgainAfter = TimeSpan.FromMilliseconds(100);

    private readonly DockerClient _docker;
    private readonly TimeProvider _time;

    internal EngineContainers(DockerClient docker, TimeProvider time) => (_docker, _time) = (docker, time);

    /// <summary>Creates a container without starting it, and returns its id.</summary>
    internal async Task<string> CreateAsync(string name, CreateContainerParameters container, CancellationToken cancellationToken)
    {
        container.Name = name;
        return (await _docker.Containers.CreateContainerAsync(container, cancellationToken)).ID;
    }

    public Task StartAsync(string id, CancellationToken cancellationToken) => _docker.Containers.StartContainerAsync(id, parameters: null, cancellationToken);

    /// <summary>
    /// Sends a signal to a container's init process. Fails with a conflict if the container is not running.
    /// </summary>
    public Task KillAsync(string id, string signal, CancellationToken cancellationToken) =>
        _docker.Containers.KillContainerAsync(id, new ContainerKillParameters { Signal = signal }, cancellationToken);

    /// <summary>Pauses a container, retrying if the freezer times out.</summary>
    public async Task PauseAsync(string id, CancellationToken cancellationToken) => await Repeat.TryAsync(
        async stop =>
        {
            await _docker.Containers.PauseContainerAsync(id, stop);
            return true;
        },
        failure => failure is EngineException && failure.Message.Contains(NotFrozenYet, StringComparison.Ordinal), PauseTries, PauseAgainAfter, _time, cancellationToken);

    public Task UnpauseAsync(string id, CancellationToken cancellationToken) => _docker.Containers.UnpauseContainerAsync(id, cancellationToken);

    /// <summary>Waits for a container to exit and returns its exit code.</summary>
    public async Task<int> WaitAsync(string id, CancellationToken cancellationToken) =>
        (int)(await _docker.Containers.WaitContainerAsync(id, cancellationToken)).StatusCode;

    internal Task<ContainerInspectResponse> InspectAsync(string id, CancellationToken cancellationToken) => _docker.Containers.InspectContainerAsync(id, cancellationToken);

    /// <summary>Lists the paths that a container has added to its image.</summary>
    internal async Task<List<string>> ListAddedAsync(string id, CancellationToken cancellationToken)
    {
        // The Engine answers null if nothing has changed.
        var changes = await _docker.Containers.InspectChangesAsync(id, cancellationToken) ?? [];
        return [.. changes.Where(change => change.Kind == FileSystemChangeKind.Add).Select(change => change.Path)];
    }

    /// <summary>Reads a container's cgroup resource statistics once.</summary>
    internal async Task<ContainerStatsResponse?> ReadStatsAsync(string id, CancellationToken cancellationToken)
    {
        var stats = new LastStats();
        var once = new ContainerStatsParameters { Stream = false, OneShot = true };
        await _docker.Containers.GetContainerStatsAsync(id, once, stats, cancellationToken);
        return stats.Value;
    }

    /// <summary>
    /// Force-removes a container and its anonymous volumes. Does nothing if it is gone or already being removed.
    /// </summary>
    public async Task RemoveAsync(string id, CancellationToken cancellationToken)
    {
        try
        {
            await _docker.Containers.RemoveContainerAsync(id, new ContainerRemoveParameters { Force = true, RemoveVolumes = true }, cancellationToken);
        }
        catch (EngineException e) when (e.IsNotFound || e.IsConflict)
        {
            // Already removed, or being removed.
        }
    }

    /// <summary>Every container with a label, given as <c>name</c> or <c>name=value</c>, whether it runs or not.</summary>
    internal Task<IList<ContainerListResponse>> ListAsync(string label, CancellationToken cancellationToken) =>
        _docker.Containers.ListContainersAsync(new ContainersListParameters { All = true, Filters = WithLabel(label) }, cancellationToken);

    /// <summary>Streams a container's stdout and stderr until it exits. A chunk may end in mid-line.</summary>
    /// <param name="since">The timestamp after which to resume; null for the whole log.</param>
    public async IAsyncEnumerable<LogPiece> FollowLogAsync(string id, LogTime? since, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var what = new ContainerLogsParameters { ShowStdout = true, ShowStderr = true, Timestamps = true, Follow = true, Since = since?.AfterAsUnixTime() };
        using var log = await _docker.Containers.GetContainerLogsAsync(id, what, cancellationToken);
        await foreach (var frame in FramesAsync(log, cancellationToken))
            yield return LogPiece.Parse(frame.Bytes);
    }

    /// <summary>Runs a command in a running container, and returns its exit code and combined output.</summary>
    /// <param name="user">Null for the container's own.</param>
    public async Task<ExecResult> ExecAsync(string id, IReadOnlyList<string> command, string? user, CancellationToken cancellationToken)
    {
        var output = new StringBuilder();
        return await ExecAsync(id, command, user, output, ReadAsync, cancellationToken);

        async Task ReadAsync(IAsyncEnumerable<LogFrame> frames)
        {
            await foreach (var frame in frames)
                output.Append(output.Length < MaxExecOutput ? Encoding.UTF8.GetString(frame.Bytes.Span) : "");
        }
    }

    /// <summary>
    /// Runs a command and streams its standard output to <paramref name="read"/>. The result contains standard error.
    /// </summary>
    /// <param name="user">Null for the container's own.</param>
    public Task<ExecResult> ExecAsync(string id, IReadOnlyList<string> command, string? user, Func<Stream, Task> read, CancellationToken cancellationToken)
    {
        var errors = new StringBuilder();
        return ExecAsync(id, command, user, errors, frames => OutputPipe.RunAsync(frames, read, text => errors.Append(errors.Length < MaxExecOutput ? text : "")), cancellationToken);
    }

    /// <summary>
    /// Reads a file or folder of a container, running or not, as a tar archive; <paramref name="read"/> is called with the stream. False if there is no such path.
    /// </summary>
    public async Task<bool> ReadArchiveAsync(string id, string path, Func<Stream, Task> read, CancellationToken cancellationToken)
    {
        try
        {
            var archive = await _docker.Containers.GetArchiveFromContainerAsync(id, new ContainerPathStatParameters { Path = path }, statOnly: false, cancellationToken);
            // An archive that is left open keeps the container locked.
            await using var stream = archive.Stream!;
            await read(stream);
            return true;
        }
        catch (EngineException e) when (e.IsNotFound)
        {
            return false;
        }
    }

    /// <summary>Returns the size and modification time of a container's file, or null if it is missing.</summary>
    public async Task<FileStamp?> StampAsync(string id, string path, CancellationToken cancellationToken)
    {
        try
        {
            var stat = (await _docker.Containers.GetArchiveFromContainerAsync(id, new ContainerPathStatParameters { Path = path }, statOnly: true, cancellationToken)).Stat;
            return new FileStamp(stat.Size, stat.Mtime);
        }
        catch (EngineException e) when (e.IsNotFound)
        {
            return null;
        }
    }

    /// <summary>Unpacks a tar archive into a folder of a container, running or not. Owners and modes are those of the archive.</summary>
    public async Task WriteArchiveAsync(string id, string folder, Stream archive, CancellationToken cancellationToken) =>
        await _docker.Containers.ExtractArchiveToContainerAsync(id, new CopyToContainerParameters { Path = folder }, archive, cancellationToken);

    internal static Dictionary<string, IDictionary<string, bool>> WithLabel(string label) =>
        new(StringComparer.Ordinal) { ["label"] = new Dictionary<string, bool>(StringComparer.Ordinal) { [label] = true } };

    private async Task<ExecResult> ExecAsync(
        string id, IReadOnlyList<string> command, string? user, StringBuilder output, Func<IAsyncEnumerable<LogFrame>, Task> consume, CancellationToken cancellationToken)
    {
        var what = new ContainerExecCreateParameters { Cmd = [.. command], User = user ?? "", AttachStdout = true, AttachStderr = true };
        var exec = (await _docker.Exec.CreateContainerExecAsync(id, what, cancellationToken)).ID;
        using (var answer = await _docker.Exec.StartContainerExecAsync(exec, new ContainerExecStartParameters(), cancellationToken))
            await consume(FramesAsync(answer, cancellationToken));
        var end = await _docker.Exec.InspectContainerExecAsync(exec, cancellationToken);
        return new ExecResult((int)(end.ExitCode ?? throw new EngineException($"exec {exec} ended, but the Engine reports no exit code")), output.ToString());
    }

    private static async IAsyncEnumerable<LogFrame> FramesAsync(MultiplexedStream stream, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var buffer = new byte[FrameSize];
        while (await stream.ReadOutputAsync(buffer, 0, buffer.Length, cancellationToken) is { EOF: false } read)
            yield return new LogFrame(read.Target == MultiplexedStream.TargetStream.StandardError, buffer.AsMemory(0, read.Count));
    }

    private sealed class LastStats : IProgress<ContainerStatsResponse>
    {
        public ContainerStatsResponse? Value { get; private set; }

        public void Report(ContainerStatsResponse value) => Value = value;
    }
}
