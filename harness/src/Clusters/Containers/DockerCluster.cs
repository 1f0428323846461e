using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// A cluster of Docker containers. Each node has its own volumes, a fixed address and a toolbox container for injecting
/// faults. The Engine may be remote, and all resources carry the run's label.
/// </summary>
internal sealed class DockerCluster : ICluster
{
    private static readonly TimeSpan RemovalLimit = TimeSpan.FromSeconds(60);

    /// <summary>How long a host of a multi-host cluster may be unreachable, which allows for a reboot.</summary>
    private static readonly TimeSpan HostReturnLimit = TimeSpan.FromMinutes(3);

    private readonly EngineClient _engine;
    private readonly RunLabels _labels;
    private readonly DockerClusterOptions _options;
    private readonly ElastickvCluster _containers;
    private readonly ContainerDisks _disks;
    private readonly IReadOnlyList<DockerNode> _nodes;
    private bool _disposed;

    private DockerCluster(
        EngineClient engine, RunLabels labels, DockerClusterOptions options, ElastickvCluster containers, ContainerDisks disks, IReadOnlyList<DockerNode> nodes)
    {
        (_engine, _labels, _options, _containers, _disks, _nodes) = (engine, labels, options, containers, disks, nodes);
    }

    public IReadOnlyList<INode> Nodes => _nodes;

    public required INetwork Network { get; init; }

    public required ReadOnlyMemory<byte> Kek { get; init; }

    public required ReadOnlyMemory<byte> NextKek { get; init; }

    public required NodeAbilities Abilities { get; init; }

    public ImmutableSortedSet<string> Flags { get; private init; } = [];

    public required MachineAbilities Machine { get; init; }

    public bool HasOtherBuild => _options.PreviousImage is { } previous && previous != _options.Image;

    /// <summary>The <c>name=value</c> label on every container, network and volume of the run.</summary>
    public string Label => _labels.Selector;

    /// <summary>The helper containers that share the nodes' network namespaces.</summary>
    internal IReadOnlyList<Toolbox> Toolboxes { get; init; } = [];

    /// <summary>
    /// The planted defect requested through an environment variable. Each node's log must confirm that the defect is
    /// active.
    /// </summary>
    private string? UnconfirmedDefect { get; init; }

    private CoverageVolume? Coverage { get; init; }

    private TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Cancelled when the Engine has stopped answering.</summary>
    public CancellationToken Lost => _engine.Lost;

    /// <summary>
    /// Removes the orphaned resources of killed runs, then creates the cluster without starting its nodes.
    /// </summary>
    /// <exception cref="ClusterException">An image is missing, a port is in use, or the Engine refuses something else.</exception>
    /// <exception cref="EngineException">The Engine does not answer.</exception>
    public static async Task<DockerCluster> CreateAsync(DockerClusterOptions options, TimeProvider time, CancellationToken cancellationToken)
    {
        if (options.NodeCount is < 1 or > DockerClusterOptions.MaxNodes)
            throw new ClusterException($"a cluster has 1 to {DockerClusterOptions.MaxNodes} nodes, not {options.NodeCount}");
        var engine = await EngineClient.ConnectAsync(options.Engine, time, cancellationToken, options.OnlyNode is null ? null : HostReturnLimit);
        var labels = new RunLabels(Path.GetFullPath(options.RunDirectory));
        ContainerDisks? disks = null;
        try
        {
            foreach (var line in (await new Leftovers(engine).RemoveDeadRunsAsync(options.SavesDeadDisks, cancellationToken)).Notes)
                options.Say(line);
            await KilledSuites.CleanUpAsync(ProcessRegistry.DefaultFolder);
            var image = await NodeImage.FindAsync(engine, labels, options, time, cancellationToken);
            await new ImageSupply(engine, options.Say, time).ToolboxAsync(options.Toolbox, cancellationToken);
            disks = await ContainerDisks.CreateAsync(engine, labels, options, time, cancellationToken);
            return await PrepareAsync(engine, labels, options, image, disks, time, cancellationToken);
        }
        catch (Exception e)
        {
            await RemoveAsync(engine, labels);
            if (disks is not null)
                await disks.DisposeAsync();
            engine.Dispose();
            if (ClusterFailure.Explain(e, options) is { } explained)
                throw explained;
            throw;
        }
    }

    /// <exception cref="ClusterException">The Engine cannot start the image's entry point.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            // The containers were made before their image and variables were settled.
            if (_options.PreviousImage is not null || _options.OpenService is not null || Coverage is not null
                || Abilities.Points is not null || !_options.Tuning.Optional.IsEmpty)
            {
                var first = new StartChange { OnPreviousBuild = _options.PreviousImage is not null };
                await Task.WhenAll(_nodes.Select(node => node.ChangeStartAsync(first, cancellationToken)));
            }

            await Task.WhenAll(_nodes.Select(node => node.StartAsync(_options.StartLimit, cancellationToken)));
            await DefectConfirmation.RequireAsync(_nodes, UnconfirmedDefect, Time, cancellationToken);
        }
        catch (EngineException e) when (e.Status is not null)
        {
            throw new ClusterException($"image {_options.Image} cannot be started: {e.Message}", e);
        }
    }

    /// <summary>Removes the run's Docker resources, if the Engine is still reachable. Idempotent.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_disposed)
            return;
        _disposed = true;
        if (Coverage is not null && !_engine.Lost.IsCancellationRequested)
            await Coverage.CollectAsync(_engine, _options);
        await ExecutedPoints.AddAsync(this, _options.PointsFolder);
        // First remove helper containers that may still be running.
        await RemoveAsync(_engine, _labels);
        if (!_engine.Lost.IsCancellationRequested)
            await _containers.DisposeAsync();
        await _disks.DisposeAsync();
        foreach (var node in _nodes)
            node.Dispose();
        _engine.Dispose();
    }

    /// <summary>Creates the run's folder, and returns the KEKs, which it keeps there unless they were given.</summary>
    private static KekPair PrepareFolder(DockerClusterOptions options)
    {
        Directory.CreateDirectory(options.RunDirectory);
        return options.Keks ?? KekPair.Create(Path.Combine(options.RunDirectory, "kek"), options.Tuning.KekSeed);
    }

    private static IEnumerable<DockerNode> CreateNodes(
        EngineClient engine, DockerNetwork network, List<NodeParts> parts, string folder, TimeProvider time)
    {
        var ids = network.Abilities.ResetObstacle is null ? parts.ConvertAll(part => part.Node.Id) : [];
        return parts.Select(part => new DockerNode(engine, part, folder, time)
        {
            DropPeers = () => GracefulStop.DropPeersAsync(network, part.Node.Id, ids),
        });
    }

    private static async Task<DockerCluster> PrepareAsync(
        EngineClient engine, RunLabels labels, DockerClusterOptions options, NodeImage image, ContainerDisks disks,
        TimeProvider time, CancellationToken cancellationToken)
    {
        var keks = PrepareFolder(options);
        options.Say($"creating {options.NodeCount} nodes from {options.Image} on the Docker Engine at {engine.Address}, with a network, volumes and a toolbox for each node");
        var probe = ProbeAsync(image, options, cancellationToken);
        // Only a defect makes the containers depend on the probe before their command lines are needed.
        var defect = options.Defect is null ? default : (await probe).RouteDefect(options.Defect, $"image {options.Image}");
        if (defect.Variable is not null)
            image = image.With(Variables.Defect, defect.Variable);
        var recipe = new ContainerRecipe(options with { Defect = defect.Flag }, labels, image, keks, engine.Endpoint);
        var containers = recipe.Build(async place => (await probe).Start(new StartChange().Apply(recipe.Settings(place))), disks);
        try
        {
            // Wait for both even if one fails, so that nothing is created during cleanup.
            await Task.WhenAll(probe, containers.CreateAsync(cancellationToken));
            await disks.FlushAsync();
            var deleted = new DeletedFilesCopy(engine, labels, options.Toolbox, time);
            var commandLine = await probe;
            commandLine.Require(options.Tuning, $"image {options.Image}");
            var variables = await OpenServiceAsync(options, containers.Nodes[0]);
            var previous = await FindPreviousAsync(engine, labels, options, variables, time, cancellationToken);
            var table = await PointTable.LoadAsync(
                commandLine.PointDigest, $"image {options.Image}", () => image.PrintPointsAsync(cancellationToken));
            var points = table is null
                ? null
                : await PointVolume.CreateAsync(engine, labels, options.Toolbox, containers, table, cancellationToken);
            var coverage = commandLine.NeedsCoverFolder
                ? await CoverageVolume.CreateAsync(engine, labels, image, containers.Owner, cancellationToken)
                : null;
            var optional = await SettingVolume.CreateAsync(
                engine, labels, image, containers.Owner, options.Tuning, cancellationToken);
            image = coverage?.Image ?? image;
            var parts = containers.Nodes
                .Select(node => new NodeParts(
                    recipe.Settings(node.Place),
                    node,
                    new Toolbox(engine, node, time),
                    containers.Owner,
                    optional.AddTo(points?.AddTo(image, node.Id) ?? image, node.Id).With(variables),
                    commandLine,
                    deleted,
                    disks.Of(node.Id))
                {
                    Previous = previous is var (old, line) ? (optional.AddTo(old, node.Id), line) : null,
                    Points = points?.Open(node.Id),
                })
                .ToList();
            var toolboxes = parts.Select(part => part.Toolbox).ToList();
            var network = await DockerNetwork.CreateAsync(toolboxes, cancellationToken);
            var noClock = await ContainerClock.FindUnsupportedReasonAsync(engine, toolboxes[0].Id, cancellationToken);
            var nodes = CreateNodes(engine, network, parts, options.RunDirectory, time);
            return new DockerCluster(engine, labels, options, containers, disks, [.. nodes])
            {
                Toolboxes = toolboxes,
                Network = network,
                Machine = network.Abilities with { PowerObstacle = disks.UnsupportedReason, ClockObstacle = noClock },
                Kek = keks.First,
                NextKek = keks.Next,
                Abilities = FindAbilities(options, commandLine, previous?.CommandLine, defect.Variable, table),
                Flags = commandLine.ListedFlags,
                UnconfirmedDefect = defect.Variable,
                Coverage = coverage,
                Time = time,
            };
        }
        catch (Exception e) when (e is not EngineException { Status: null })
        {
            await containers.DisposeAsync();
            throw;
        }
    }

    private static async Task<NodeCommandLine> ProbeAsync(
        NodeImage image, DockerClusterOptions options, CancellationToken stop) =>
        (await image.ProbeAsync(stop)).Declare(options.Tuning.Features);

    private static NodeAbilities FindAbilities(
        DockerClusterOptions options, NodeCommandLine current, NodeCommandLine? previous, string? defect,
        PointTable? points) => current.Abilities.SharedWith((previous ?? current).Abilities) with
        {
            // Only the reference node takes a defect, whatever its help lists.
            SnapshotTool = SnapshotTool.Find(
                current.OffloadsSnapshots || defect is not null, options.ReferenceBinary, options.RunDirectory),
            AdminTool = AdminTool.Find(options.Tuning.AdminBinary, options.ReferenceBinary, current.HasAdminCommands),
            Points = points,
        };

    private static async Task<ImmutableDictionary<string, string>> OpenServiceAsync(
        DockerClusterOptions options, ElastickvNode node) =>
        options.OpenService is not { } open
            ? []
            : await open(node.ThisMachine
                ?? throw new ClusterException(
                    "the containers cannot reach a key service on this machine: use a local Docker Engine"));

    private static async Task<(NodeImage Image, NodeCommandLine CommandLine)?> FindPreviousAsync(
        EngineClient engine,
        RunLabels labels,
        DockerClusterOptions options,
        ImmutableDictionary<string, string> variables,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        if (options.PreviousImage is not { } name)
            return null;
        var image = await NodeImage.FindAsync(engine, labels, options with { Image = name }, time, cancellationToken);
        var commandLine = await ProbeAsync(image, options, cancellationToken);
        commandLine.Require(options.Tuning, $"image {name}");
        return (image.With(variables), commandLine);
    }

    /// <summary>Removes the run's Docker resources, ignoring errors. The next run removes any that remain.</summary>
    private static async Task RemoveAsync(EngineClient engine, RunLabels labels)
    {
        if (engine.Lost.IsCancellationRequested)
            return;
        using var limit = new CancellationTokenSource(RemovalLimit);
        try
        {
            await new Leftovers(engine).RemoveAsync(labels, limit.Token);
        }
        catch (Exception e) when (e is EngineException or OperationCanceledException)
        {
            // Do not mask the original failure.
        }
    }
}
