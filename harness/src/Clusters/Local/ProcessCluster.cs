using System.Collections.Immutable;
using System.ComponentModel;
using System.Net;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Links;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Clusters.Volumes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>
/// A cluster of child processes on loopback. Every node is told its own addresses for its peers, and each of them is a link, so that any direction
/// between any two nodes can be cut by itself. Nothing survives the run: the processes die with the suite, and what a killed suite
/// left behind is ended before the next cluster starts.
/// </summary>
public sealed class ProcessCluster : ICluster
{
    private readonly ProcessClusterOptions _options;
    private readonly ProcessRegistry _registry;
    private readonly LinkNetwork _links;
    private readonly List<NodePorts> _ports = [];
    private readonly List<ProcessNode> _nodes = [];
    private readonly List<NodeVolume> _volumes = [];
    private readonly TimeProvider _time;
    private readonly Dictionary<string, string> _membershipAddresses = new(StringComparer.Ordinal);
    private readonly (string? Flag, string? Variable) _defect;
    private TemporaryFolder? _pointFiles;
    private MemoryFolder? _memory;
    private bool _disposed;

    private ProcessCluster(ProcessClusterOptions options, ProcessRegistry registry, NodeCommandLine commandLine, TimeProvider time)
    {
        (_options, _registry, _time, Abilities) = (options, registry, time, commandLine.Abilities);
        Flags = commandLine.Flags;
        _defect = commandLine.RouteDefect(options.Defect, $"node binary {options.NodeBinary}");
        _links = new LinkNetwork([.. Ids(options)], time);
    }

    public IReadOnlyList<INode> Nodes => _nodes;

    public INetwork Network => _links;

    public ReadOnlyMemory<byte> Kek { get; private set; }

    public ReadOnlyMemory<byte> NextKek { get; private set; }

    public NodeAbilities Abilities { get; private set; }

    public bool HasOtherBuild => _options.PreviousBinary is { } previous && previous != _options.NodeBinary;

    public ImmutableSortedSet<string> Flags { get; }

    public MachineAbilities Machine { get; private set; } = MachineAbilities.OfProcesses with
    {
        PowerObstacle = "the nodes' data directories are not on separate file systems",
    };

    /// <summary>Never: this machine carries it.</summary>
    public CancellationToken Lost => CancellationToken.None;

    /// <summary>How many processes of earlier runs that were themselves killed had to be ended first.</summary>
    public int LeftoversEnded { get; private init; }

    private string FilesFolder => Path.GetFullPath(Path.Combine(_options.RunDirectory, "settings"));

    /// <summary>Makes folders, keys, ports and links, and asks the binary what it can do. No node runs yet.</summary>
    /// <exception cref="ClusterException">The binary cannot be used, a port is in use, or the folder cannot be written.</exception>
    public static async Task<ProcessCluster> CreateAsync(ProcessClusterOptions options, TimeProvider time, CancellationToken cancellationToken)
    {
        if (options.NodeCount is < 1 or > ProcessClusterOptions.MaxNodes)
            throw new ClusterException($"a cluster has 1 to {ProcessClusterOptions.MaxNodes} nodes, not {options.NodeCount}");
        try
        {
            return await PrepareAsync(options, time, cancellationToken);
        }
        catch (Win32Exception e)
        {
            throw new ClusterException($"node binary {options.NodeBinary} cannot be run on this machine: {e.Message}", e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ClusterException($"cannot prepare the run directory {options.RunDirectory}: {e.Message}", e);
        }
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(_nodes.Select(node => node.StartAsync(_options.StartLimit, cancellationToken)));
        await DefectConfirmation.RequireAsync(_nodes, _defect.Variable, _time, cancellationToken);
    }

    /// <summary>Ends every process, then the links. May be called again, and after a start that failed half-way.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_disposed)
            return;
        _disposed = true;
        await Task.WhenAll(_nodes.Select(node => node.DisposeAsync().AsTask()));
        foreach (var volume in _volumes)
            await volume.DisposeAsync();
        if (_memory is not null)
            await _memory.DisposeAsync();
        await _links.DisposeAsync();
        _ports.ForEach(ports => ports.Dispose());
        _pointFiles?.Dispose();
        _registry.Dispose();
    }

    private static async Task<ProcessCluster> PrepareAsync(ProcessClusterOptions options, TimeProvider time, CancellationToken cancellationToken)
    {
        var killed = await KilledSuites.CleanUpAsync(options.RegistryFolder);
        Directory.CreateDirectory(options.RunDirectory);
        var registry = ProcessRegistry.Open(options.RegistryFolder);
        ProcessCluster? cluster = null;
        try
        {
            var environment = NodeCommandLine.Environment(options.Tuning).SetItems(options.Environment);
            var current = await ProbeAsync(options.NodeBinary);
            var previous = options.PreviousBinary is { } path ? await ProbeAsync(path) : null;
            cluster =
                new ProcessCluster(options, registry, current.CommandLine, time) { LeftoversEnded = killed.Processes };
            var points = await PointTable.LoadAsync(
                current.CommandLine.PointDigest,
                $"node binary {options.NodeBinary}",
                () => current.Program.PrintPointsAsync(options.RunDirectory, cancellationToken));
            await cluster.MakeNodesAsync(current, previous, points);
            return cluster;

            async Task<ProcessBuild> ProbeAsync(string binary)
            {
                var program = NodeProgram.Find(binary, registry, environment, time);
                var commandLine = await program.ProbeAsync(options.RunDirectory, cancellationToken);
                commandLine.Require(options.Tuning, $"node binary {binary}");
                return new ProcessBuild(program, commandLine);
            }
        }
        catch
        {
            registry.Dispose();
            if (cluster is not null)
                await cluster.DisposeAsync();
            throw;
        }
    }

    private async Task MakeNodesAsync(ProcessBuild current, ProcessBuild? previous, PointTable? points)
    {
        Abilities = Abilities.SharedWith((previous ?? current).CommandLine.Abilities) with
        {
            // Only the reference node takes a defect, whatever its help lists.
            SnapshotTool = SnapshotTool.Find(
                current.CommandLine.OffloadsSnapshots || _defect.Variable is not null,
                _options.NodeBinary,
                _options.RunDirectory),
            AdminTool = AdminTool.Find(
                _options.Tuning.AdminBinary, _options.NodeBinary, current.CommandLine.HasAdminCommands),
            Points = points,
        };
        var kekFile = Path.GetFullPath(Path.Combine(_options.RunDirectory, "kek"));
        (Kek, NextKek) = KekPair.Create(kekFile);
        var nextKekFile = Abilities.ReplacesKek ? $"{kekFile}-next" : null;
        foreach (var (name, text) in _options.Tuning.Files)
        {
            var path = Path.Combine(Directory.CreateDirectory(FilesFolder).FullName, name);
            await File.WriteAllTextAsync(path, text, CancellationToken.None);
        }

        for (var i = 0; i < _options.NodeCount; i++)
            _ports.Add(NodePorts.Reserve(_options.BasePort, i, _options.Tuning.Groups));
        if (_defect.Variable is { } defect)
            current = current with { Program = current.Program.With(DefectConfirmation.Variable, defect) };
        var coverage = Directory.CreateDirectory(Path.Combine(_options.RunDirectory, GoRuntime.CoverFolder));
        current = current with { Program = current.Program.WithCoverFolder(coverage.FullName) };
        OpenMembershipAddresses(current.Program, previous?.Program);
        var capture = new NodeCapture(Path.GetFullPath(Path.Combine(_options.RunDirectory, "captures")));
        var nodes = Path.GetFullPath(Path.Combine(_options.RunDirectory, "nodes"));
        _memory = _options is { InMemory: true, HasVolumes: false } ? MemoryFolder.TryCreate(nodes) : null;
        foreach (var (id, ports) in Ids(_options).Zip(_ports))
        {
            var folder = new NodeFolder(Path.Combine(_memory?.Path ?? nodes, id));
            var volume = _options.HasVolumes ? await MakeVolumeAsync(id, folder) : null;
            var (build, gates) = await AddPointsAsync(current, id);
            _nodes.Add(new ProcessNode(
                Settings(id, ports, folder, kekFile) with { NextKekFile = nextKekFile },
                folder,
                volume,
                build,
                previous,
                capture,
                _time)
            {
                Points = gates,
            });
        }
    }

    /// <summary>The file is outside the run's folder, where no capture sees it and no fault hits it.</summary>
    private async Task<(ProcessBuild Build, NodePoints? Points)> AddPointsAsync(ProcessBuild build, string node)
    {
        if (Abilities.Points is not { } table)
            return (build, null);
        var path = Path.Combine((_pointFiles ??= TemporaryFolder.Create("points")).Path, node);
        await File.WriteAllBytesAsync(path, PointProtocol.CreateFile(table), CancellationToken.None);
        var program = build.Program.With([KeyValuePair.Create(PointProtocol.Variable, path)]);
        return (build with { Program = program }, new NodePoints(table, new LocalPointFile(path)));
    }

    /// <summary>
    /// All members adopt the address under which a node is added, so a link that is private to one of them will not do.
    /// A process works in its node's folder, which bears the node's id.
    /// </summary>
    private void OpenMembershipAddresses(NodeProgram program, NodeProgram? previous)
    {
        if (!_options.HasLinks || !SocketOwner.IsAvailable)
            return;
        foreach (var (id, ports) in Ids(_options).Zip(_ports))
        {
            var address = _links.OpenShared(id, ports.Raft, async socket => Path.GetFileName(
                await program.FindOpenerAsync(socket)
                    ?? (previous is null ? null : await previous.FindOpenerAsync(socket))));
            _membershipAddresses[id] = $"{address}";
        }
    }

    /// <summary>Null where this machine cannot do it: then the run goes on without, and what needs it is reported as not done.</summary>
    private async Task<NodeVolume?> MakeVolumeAsync(string node, NodeFolder folder)
    {
        try
        {
            var volume = await NodeVolume.CreateAsync(Path.GetFullPath(_options.RunDirectory), node, folder.Data, Path.GetDirectoryName(folder.Sidecar)!);
            _volumes.Add(volume);
            Machine = Machine with { PowerObstacle = null };
            return volume;
        }
        catch (IOException exception)
        {
            Machine = Machine with { PowerObstacle = exception.Message.ReplaceLineEndings(" ") };
            return null;
        }
    }

    private NodeSettings Settings(string id, NodePorts ports, NodeFolder folder, string kekFile) => new()
    {
        Id = id,
        Address = $"{ports.Raft}",
        RedisAddress = $"{ports.Redis}",
        MetricsAddress = $"{ports.Metrics}",
        PprofAddress = $"{ports.Pprof}",
        DynamoAddress = $"{ports.Dynamo}",
        S3Address = $"{ports.S3}",
        SqsAddress = $"{ports.Sqs}",
        DataDirectory = folder.Data,
        KekFile = kekFile,
        SidecarPath = folder.Sidecar,
        Members = [.. Ids(_options).Zip(_ports, (peer, peerPorts) => View(id, peer, peerPorts))],
        Defect = _defect.Flag,
        Tuning = _options.Tuning with { FilesFolder = FilesFolder },
    };

    /// <summary>A node knows itself by its real ports and every other by links of its own, if there are any.</summary>
    private NodePeer View(string viewer, string peer, NodePorts ports)
    {
        return new NodePeer(peer, Way(ports.Raft), Way(ports.Redis))
        {
            OtherGroups = [.. ports.OtherGroups.Select(Way)],
            Dynamo = Way(ports.Dynamo),
            S3 = Way(ports.S3),
            Sqs = Way(ports.Sqs),
            MembershipAddress = _membershipAddresses.GetValueOrDefault(peer),
        };

        string Way(IPEndPoint port) => viewer == peer || !_options.HasLinks ? $"{port}" : $"{_links.Open(viewer, peer, port)}";
    }

    private static IEnumerable<string> Ids(ProcessClusterOptions options) =>
        Enumerable.Range(1, options.NodeCount).Select(number => $"n{number}");
}
