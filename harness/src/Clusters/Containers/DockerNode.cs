using System.Collections.Immutable;
using System.Net;
using System.Text;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Clusters.Volumes;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>A node running in a container, whose network namespace is owned by a toolbox container.</summary>
internal sealed class DockerNode : INode, IInstrumentedNode, IReadableDisk, IWritableDisk, IDisposable
{
    private const string LogName = "node.log";
    private const string TrialKek = "trial-kek";

    /// <summary>
    /// The script that writes the sidecar. It is twice as fast as Docker's archive API, which shortens the node's
    /// downtime.
    /// </summary>
    private const string WriteScript = """rm -f "$2" && umask 077 && printf %s "$1" | base64 -d >"$2" """;

    /// <summary>
    /// The best-effort command that makes restored files sparse again, since Docker unpacks holes as zeros.
    /// </summary>
    private static readonly string[] DigHoles =
        ["find", NodePaths.Data, "-type", "f", "-size", "+1M", "-exec", "fallocate", "--dig-holes", "{}", ";"];

    private static readonly TimeSpan ResyncLimit = TimeSpan.FromSeconds(60);

    private readonly EngineClient _engine;
    private readonly NodeParts _parts;
    private readonly TimeProvider _time;
    private readonly LogFile _log;
    private readonly ContainerFile _sidecar;
    private readonly AddedFiles _added;
    private readonly string _runDirectory;

    // One change at a time: two starts, or a start and a kill, must not cross.
    private readonly AsyncLock _changeLock = new();
    private volatile ContainerExecution? _life;
    private NodeExit? _earlierExit;
    private Func<Action<NodeExit>>? _started;

    /// <summary>
    /// The current container's id. Changing the command line requires a new container, with the same volumes and
    /// address.
    /// </summary>
    private string _container;
    private LogCursor _cursor;
    private int _changes;
    private StartChange _change = new();
    private volatile bool _isWiped;

    internal DockerNode(EngineClient engine, NodeParts parts, string runDirectory, TimeProvider time)
    {
        (_engine, _parts, _time, _runDirectory) = (engine, parts, time, runDirectory);
        var folder = Path.Combine(runDirectory, "nodes", parts.Settings.Id);
        Directory.CreateDirectory(folder);
        _log = new LogFile(Path.Combine(folder, LogName));
        _container = parts.Container;
        _cursor = new LogCursor(engine, _container, _log);
        _sidecar = new ContainerFile(engine, NodePaths.Sidecar, time);
        _added = new AddedFiles(engine, folder);
        Meter = new ContainerMeter(engine, parts, runDirectory, () => Living, _changeLock)
        {
            PprofEnabled = parts.CommandLine.EnablesPprof(parts.Settings),
        };
    }

    public string Id => _parts.Settings.Id;

    public NodeMeter Meter { get; }

    public IPEndPoint Redis => _parts.Node.Redis;

    public IPEndPoint Dynamo => _parts.Node.Dynamo;

    public IPEndPoint S3 => _parts.Node.S3;

    public IPEndPoint Sqs => _parts.Node.Sqs;

    public IPEndPoint Admin => _parts.Node.Grpc;

    public IReadOnlyList<IPEndPoint> GroupAdmins => _parts.Node.GroupEndpoints;

    public IReadOnlyList<NodePeer> Peers => _parts.Settings.Members;

    public bool IsOnPreviousBuild => _change.OnPreviousBuild == true;

    public NodeState State => Living switch
    {
        null => NodeState.Stopped,
        { Paused: true } => NodeState.Paused,
        _ => NodeState.Running,
    };

    public NodeExit? LastExit => _life is { Ended.IsCompletedSuccessfully: true } ended ? ended.Ended.Result : _earlierExit;

    NodePoints? IInstrumentedNode.Points => _parts.Points;

    string? IWritableDisk.LocalSidecar => null;

    private NodeSettings Settings => _change.Apply(_parts.Settings);

    private DiskFaults Disk => new(Id, _parts.Disk, _changeLock);

    private ContainerExecution? Living => _life is { Ended.IsCompleted: false } life ? life : null;

    public async Task<NodeStart> StartAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        var readiness = ReadinessOf(_change);
        var life = await EnsureStartedAsync(cancellationToken);
        return await StartupWait.WaitAsync(life.Ended, readiness.IsReadyAsync, limit, _time, cancellationToken);
    }

    public async Task<NodeStart> TryStartAsync(StartChange change, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        RequireStopped("stop it before starting it with other settings");
        var changed = change.InheritFrom(_change);
        var settings = changed.Apply(_parts.Settings);
        try
        {
            if (change.HasOwnKek)
            {
                await PlaceKekAsync(change, cancellationToken);
                settings = settings with { KekFile = $"{NodePaths.SidecarFolder}/{TrialKek}" };
            }

            var command = await BuildContainerParametersAsync(changed, line => line.Start(settings, changed), cancellationToken);
            command.Env = [.. command.Env ?? [], .. change.TrialVariables.Select(one => $"{one.Key}={one.Value}")];
            return await TrialStart.WatchAsync(
                stop => RunOfflineAsync("trial", command, limit, stop),
                ReadinessOf(changed).IsReadyAsync,
                _time,
                cancellationToken);
        }
        finally
        {
            await _parts.Toolbox.RunAsync(["rm", "-rf", $"{NodePaths.SidecarFolder}/{TrialKek}"], CancellationToken.None, $"{_parts.Owner}");
        }
    }

    public async Task ChangeStartAsync(StartChange change, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        RequireStopped("stop it before starting it with other settings");
        var changed = change.InheritFrom(_change);
        var command = await BuildContainerParametersAsync(
            changed, line => line.Start(changed.Apply(_parts.Settings), changed), cancellationToken);
        if (_life?.Container == _container)
            await _added.CollectAsync(_container, cancellationToken);
        var next = await _parts.Image.CreateAsync($"{Id}-{++_changes}", command);
        var before = _container;
        (_change, _container, _cursor) = (changed, next, new LogCursor(_engine, next, _log));
        await _engine.Containers.RemoveAsync(before, CancellationToken.None);
    }

    public async Task WipeAsync(CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        RequireStopped("stop it before removing its files");
        await _parts.Toolbox.RunAsync(["find", NodePaths.Data, NodePaths.SidecarFolder, "-mindepth", "1", "-delete"], cancellationToken, $"{_parts.Owner}");
        _isWiped = true;
    }

    public async Task KillAsync(CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        if (Living is { } life)
            await life.KillAsync();
    }

    public async Task SetClockAsync(TimeSpan offset, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        if (Living is { } life)
            await life.SetClockAsync(offset);
    }

    public Task<bool> CutPowerAsync(CancellationToken cancellationToken) =>
        Disk.CutPowerAsync(() => Living?.KillAsync() ?? Task.CompletedTask, cancellationToken);

    public async Task RestoreAsync(DiskImage image, CancellationToken cancellationToken)
    {
        await WipeAsync(cancellationToken);
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        using var archive = ImageArchive.Of(image, _parts.Owner);
        await _engine.Containers.WriteArchiveAsync(_container, "/", archive.Finish(), cancellationToken);
        if (image.Files.Any(file => file.Length > 1 << 20))
            await _parts.Toolbox.TryAsync(DigHoles, cancellationToken, $"{_parts.Owner}");
        _isWiped = false;
        _sidecar.Invalidate();
        await FlushAsync();
    }

    public Task SetDiskFullAsync(bool isFull, CancellationToken cancellationToken) =>
        Disk.SetFullAsync(isFull, cancellationToken);

    public Task<bool> SetWritesFailAsync(Place part, bool fail, CancellationToken cancellationToken) =>
        Disk.SetWritesFailAsync(part, fail, cancellationToken);

    public Task StallDiskAsync(TimeSpan duration, CancellationToken cancellationToken) =>
        Disk.StallAsync(duration, cancellationToken);

    /// <summary>Resets the connections between this node and the others.</summary>
    internal Func<Task> DropPeers { get; init; } = () => Task.CompletedTask;

    public async Task StopAsync(TimeSpan grace, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        if (Living is not { } life)
            return;
        var stopping = life.StopAsync(grace, cancellationToken);
        await GracefulStop.WaitAsync(
            stopping, () => PortProbe.AnswersGrpcAsync(_parts.Node, _time, CancellationToken.None), DropPeers, _time);
    }

    public async Task DumpAndKillAsync(CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        if (Living is { } life)
            await life.DumpAndKillAsync();
    }

    public async Task PauseAsync(CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        if (Living is { } life)
            await life.PauseAsync();
    }

    public async Task ResumeAsync(CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        if (Living is { } life)
            await life.ResumeAsync();
    }

    public Task<TimeSpan?> ReadClockOffsetAsync(CancellationToken cancellationToken) => Task.FromResult(Living?.ReadClockOffset());

    public Task<long?> ReadFreeSpaceAsync(CancellationToken cancellationToken) => Task.FromResult(_parts.Disk?.FreeBytes);

    public async Task<IReadOnlyList<DataFile>> ListDataFilesAsync(CancellationToken cancellationToken)
    {
        string[] find = ["find", NodePaths.Data, "-type", "f", "-printf", DataFile.FindFormat];
        return [.. DataFile.Parse((await _parts.Toolbox.TryAsync(find, cancellationToken, $"{_parts.Owner}")).Output)];
    }

    public Task<byte[]?> ReadSidecarAsync(CancellationToken cancellationToken) => _sidecar.ReadAsync(_container, cancellationToken);

    public async Task WriteSidecarAsync(byte[]? content, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        await _parts.Toolbox.RunAsync(
            content is null
                ? ["rm", "-f", NodePaths.Sidecar]
                : ["sh", "-c", WriteScript, "write", Convert.ToBase64String(content), NodePaths.Sidecar],
            cancellationToken,
            $"{_parts.Owner}");
        _sidecar.Invalidate();
        if (content is not null)
            await FlushAsync();
    }

    public async Task SetSidecarModeAsync(UnixFileMode mode, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        await _parts.Toolbox.RunAsync(["chmod", Convert.ToString((int)mode, 8), NodePaths.Sidecar], cancellationToken, $"{_parts.Owner}");
    }

    public async Task<CommandResult> ResyncSidecarAsync(CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        RequireStopped("stop it before rebuilding its sidecar");
        if (!_parts.CommandLine.Abilities.ResyncsSidecar)
            throw new InvalidOperationException("this node has no command to rebuild a sidecar");
        var command = await BuildContainerParametersAsync(_change, line => line.ResyncSidecar(Settings), cancellationToken);
        return await RunOfflineAsync("resync", command, ResyncLimit, cancellationToken);
    }

    public async Task<DiskImage> CaptureAsync(string label, CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        var copy = Path.Combine(_runDirectory, "captures", label, Id);
        if (Directory.Exists(copy))
            throw new InvalidOperationException($"the capture '{label}' of {Id} already exists");
        var unseen = new List<string>();
        await CaptureFolder.FillAsync(copy, async () =>
        {
            if (await CopyAllAsync(copy, cancellationToken) is { } deleted)
                unseen.Add($"files that {Id} has deleted and holds open: {deleted}");

            // The Engine compares whole file trees for this, which would prolong the pause of a capture in mid-run.
            if (label != CaptureLabel.Final)
                return;
            await _added.CollectAsync(_container, cancellationToken);
            _added.MoveTo(copy);
            if (_added.CollectionError is { } added)
                unseen.Add($"files that {Id} wrote outside its volumes: {added}");
        });
        return FolderImage.Read(Id, label, copy) with { Unseen = [.. unseen] };
    }

    async Task<T> IReadableDisk.ReadDiskAsync<T>(Func<DiskImage, T> read, CancellationToken stop)
    {
        const string Label = "volumes";
        var copy = Path.Combine(_runDirectory, "captures", Label, Id);
        await CaptureFolder.FillAsync(
            copy, () => DiskCopy.TakeUsedPartsAsync(_engine, _parts.Toolbox.Id, Id, copy, stop));
        try
        {
            return read(UsedLogs.Trim(FolderImage.Read(Id, Label, copy)));
        }
        finally
        {
            CaptureFolder.Remove(copy);
        }
    }

    async Task IWritableDisk.ReplaceAsync(string path, IEnumerable<DiskFile> files, CancellationToken stop)
    {
        await _parts.Toolbox.RunAsync(["rm", "-rf", NodePaths.OfCopy(path)!], stop, $"{_parts.Owner}");
        using var archive = ImageArchive.Of(new DiskImage(Id, path, [.. files]), _parts.Owner);
        await _engine.Containers.WriteArchiveAsync(_container, "/", archive.Finish(), stop);
        _sidecar.Invalidate();
    }

    public Task DiscardCaptureAsync(string label, CancellationToken cancellationToken)
    {
        CaptureFolder.Remove(Path.Combine(_runDirectory, "captures", label, Id));
        return Task.CompletedTask;
    }

    /// <summary>Flushes the node's disk, so that files written by the suite survive a later power loss.</summary>
    private Task FlushAsync() => _parts.Disk?.FlushAsync() ?? Task.CompletedTask;

    private StartReadiness ReadinessOf(StartChange change) => PortProbe.ReadinessOf(_parts.Node, change.Joins, _isWiped, _time);

    private void RequireStopped(string reason)
    {
        if (Living is not null)
            throw new InvalidOperationException($"{Id} runs: {reason}");
    }

    private async Task PlaceKekAsync(StartChange change, CancellationToken cancellationToken)
    {
        using var archive = new VolumeArchive(_parts.Owner);
        if (change.Kek is { } bytes)
            archive.File(TrialKek, bytes.ToArray(), change.KekMode);
        else if (change.KekPlace == KekPlace.Folder)
            archive.Folder(TrialKek);
        else if (change.KekPlace == KekPlace.Pipe)
            archive.Pipe(TrialKek);
        else
            return;
        await _engine.Containers.WriteArchiveAsync(_container, NodePaths.SidecarFolder, archive.Finish(), cancellationToken);
    }

    /// <summary>Builds the parameters for a container that shares the node's volumes and network namespace.</summary>
    private async Task<CreateContainerParameters> BuildContainerParametersAsync(
        StartChange change, Func<NodeCommandLine, ImmutableArray<string>> arguments, CancellationToken cancellationToken)
    {
        var (image, commandLine) = _parts.BuildOf(change);
        var mounts = (await _engine.Containers.InspectAsync(_container, cancellationToken)).HostConfig!.Mounts;
        return image.Container(arguments(commandLine), $"container:{_parts.Toolbox.Id}", [.. mounts!], Id);
    }

    /// <summary>
    /// Copies the node's volumes, log and deleted open files. Returns an error description if the deleted files could
    /// not be read; otherwise null.
    /// </summary>
    private async Task<string?> CopyAllAsync(string copy, CancellationToken cancellationToken)
    {
        var deleted = Living is null ? Task.FromResult<string?>(null) : _parts.Deleted.TakeAsync(Id, _container, _parts.Owner, copy, cancellationToken);
        await Task.WhenAll(deleted, DiskCopy.TakeAsync(_engine, _parts.Toolbox.Id, Id, copy, cancellationToken));
        File.Copy(Path.Combine(_runDirectory, "nodes", Id, LogName), Path.Combine(copy, LogName));
        return await deleted;
    }

    public Task<IReadOnlyList<string>> ReadLogTailAsync(int lines, CancellationToken cancellationToken) => Task.FromResult(_log.Tail(lines));

    public void OnStart(Func<Action<NodeExit>> started) => _started = started;

    /// <summary>Closes the log. The cluster removes the container.</summary>
    public void Dispose() => _log.Dispose();

    private async Task<CommandResult> RunOfflineAsync(
        string purpose, CreateContainerParameters command, TimeSpan limit, CancellationToken stop)
    {
        var result = await _parts.Image.RunAsync($"{Id}-{purpose}", command, limit, stop);
        using var log = TrialLog.Open(Path.Combine(_runDirectory, "captures"), Id);
        log.Append(Encoding.UTF8.GetBytes(result.Output));
        return result;
    }

    /// <summary>Starts the container unless it is already running, and returns the current execution.</summary>
    private async Task<ContainerExecution> EnsureStartedAsync(CancellationToken cancellationToken)
    {
        using var turn = await _changeLock.TakeAsync(cancellationToken);
        if (Living is { } living)
            return living;
        await _parts.Toolbox.ReviveAsync(cancellationToken);
        var life = await ContainerExecution.StartAsync(_engine, _container, _cursor, _time, _started?.Invoke());
        _isWiped = false;
        _earlierExit = LastExit;
        _life = life;
        return life;
    }
}
