using System.Runtime.CompilerServices;
using System.Text;
using Docker.DotNet;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>An Engine's containers.</summary>
public sealed class EngineContainers
{
    private const int MaxExecOutput = 1 << 20;

    /// <summary>Larger than any frame: a line of a log is at most 16 KB and a time, an exec's output comes in pieces of 32 KB.</summary>
    private const int FrameSize = 1 << 17;

    /// <summary>What the Engine says when a process could not be stopped in the quarter of a second that its runtime tries: the machine is busy.</summary>
    private const string NotFrozenYet = "unable to freeze";
    private const int PauseTries = 40;
    private static readonly TimeSpan PauseAgainAfter = TimeSpan.FromMilliseconds(100);

    private readonly DockerClient _docker;
    private readonly TimeProvider _time;

    internal EngineContainers(DockerClient docker, TimeProvider time) => (_docker, _time) = (docker, time);

    /// <summary>Returns its id. It does not run yet.</summary>
    internal async Task<string> CreateAsync(string name, CreateContainerParameters container, CancellationToken cancellationToken)
    {
        container.Name = name;
        return (await _docker.Containers.CreateContainerAsync(container, cancellationToken)).ID;
    }

    public Task StartAsync(string id, CancellationToken cancellationToken) => _docker.Containers.StartContainerAsync(id, parameters: null, cancellationToken);

    /// <summary>Sends a signal to its first process. A conflict if it does not run.</summary>
    public Task KillAsync(string id, string signal, CancellationToken cancellationToken) =>
        _docker.Containers.KillContainerAsync(id, new ContainerKillParameters { Signal = signal }, cancellationToken);

    /// <summary>Freezes every process in it.</summary>
    public async Task PauseAsync(string id, CancellationToken cancellationToken) => await Repeat.TryAsync(
        async stop =>
        {
            await _docker.Containers.PauseContainerAsync(id, stop);
            return true;
        },
        failure => failure is EngineException && failure.Message.Contains(NotFrozenYet, StringComparison.Ordinal), PauseTries, PauseAgainAfter, _time, cancellationToken);

    public Task UnpauseAsync(string id, CancellationToken cancellationToken) => _docker.Containers.UnpauseContainerAsync(id, cancellationToken);

    /// <summary>Waits until it does not run, and returns its exit code.</summary>
    public async Task<int> WaitAsync(string id, CancellationToken cancellationToken) =>
        (int)(await _docker.Containers.WaitContainerAsync(id, cancellationToken)).StatusCode;

    internal Task<ContainerInspectResponse> InspectAsync(string id, CancellationToken cancellationToken) => _docker.Containers.InspectContainerAsync(id, cancellationToken);

    /// <summary>The files and folders that it has and its image has not.</summary>
    internal async Task<List<string>> ListAddedAsync(string id, CancellationToken cancellationToken)
    {
        // The Engine answers null if nothing has changed.
        var changes = await _docker.Containers.InspectChangesAsync(id, cancellationToken) ?? [];
        return [.. changes.Where(change => change.Kind == FileSystemChangeKind.Add).Select(change => change.Path)];
    }

    /// <summary>What its control group has used so far.</summary>
    internal async Task<ContainerStatsResponse?> ReadStatsAsync(string id, CancellationToken cancellationToken)
    {
        var stats = new LastStats();
        var once = new ContainerStatsParameters { Stream = false, OneShot = true };
        await _docker.Containers.GetContainerStatsAsync(id, once, stats, cancellationToken);
        return stats.Value;
    }

    /// <summary>Ends it if it runs, and removes it with the volumes that have no name. Nothing to do if it is gone or on its way.</summary>
    public async Task RemoveAsync(string id, CancellationToken cancellationToken)
    {
        try
        {
            await _docker.Containers.RemoveContainerAsync(id, new ContainerRemoveParameters { Force = true, RemoveVolumes = true }, cancellationToken);
        }
        catch (EngineException e) when (e.IsNotFound || e.IsConflict)
        {
            // Somebody else removes it.
        }
    }

    /// <summary>Every container with a label, given as <c>name</c> or <c>name=value</c>, whether it runs or not.</summary>
    internal Task<IList<ContainerListResponse>> ListAsync(string label, CancellationToken cancellationToken) =>
        _docker.Containers.ListContainersAsync(new ContainersListParameters { All = true, Filters = WithLabel(label) }, cancellationToken);

    /// <summary>What it writes to both outputs, from after <paramref name="since"/>, until it ends. A piece may end in the middle of a line.</summary>
    /// <param name="since">The time of the last piece that is known, as the Engine wrote it; null for all.</param>
    public async IAsyncEnumerable<LogPiece> FollowLogAsync(string id, LogTime? since, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var what = new ContainerLogsParameters { ShowStdout = true, ShowStderr = true, Timestamps = true, Follow = true, Since = since?.AfterAsUnixTime() };
        using var log = await _docker.Containers.GetContainerLogsAsync(id, what, cancellationToken);
        await foreach (var frame in FramesAsync(log, cancellationToken))
            yield return LogPiece.Parse(frame.Bytes);
    }

    /// <summary>Runs a command in a running container to its end; the result has both outputs.</summary>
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

    /// <summary>Runs a command whose output is data: <paramref name="read"/> is called with it as it comes. The result has what went to standard error.</summary>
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

    /// <summary>The stamp of a file of a container, running or not; null if there is no such path.</summary>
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

    /// <summary>The filter of the Engine's lists.</summary>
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
