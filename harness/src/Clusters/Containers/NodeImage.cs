using System.Collections.Immutable;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Probes the image under test and creates its containers. The image only needs an entry point or default command that
/// accepts the node's flags.
/// </summary>
internal sealed class NodeImage
{
    /// <summary>
    /// The probe timeout, generous for loaded machines. It stops an entry point that starts the node instead of
    /// printing help.
    /// </summary>
    private static readonly TimeSpan ProbeLimit = TimeSpan.FromSeconds(60);

    private readonly EngineClient _engine;
    private readonly RunLabels _labels;
    private readonly TimeProvider _time;
    private readonly ImmutableDictionary<string, string> _environment;
    private readonly EngineImage _info;
    private readonly IReadOnlyList<string> _program;

    private NodeImage(
        EngineClient engine,
        RunLabels labels,
        EngineImage info,
        ImmutableDictionary<string, string> environment,
        TimeProvider time)
    {
        (_engine, _labels, _time) = (engine, labels, time);
        Id = info.Id;
        (_info, _environment) = (info, environment);
        _program = ImageCommand.ProgramOf(info.EntryPoint, info.Command);
    }

    /// <summary>The image digest, used because a tag may be reassigned during a run.</summary>
    public string Id { get; }

    /// <summary>The environment variables set in all of the image's containers.</summary>
    public ImmutableDictionary<string, string> Environment => _environment;

    private ImmutableArray<Mount> Volumes { get; init; } = [];

    /// <exception cref="ClusterException">The image is missing and cannot be pulled.</exception>
    public static async Task<NodeImage> FindAsync(
        EngineClient engine, RunLabels labels, DockerClusterOptions options, TimeProvider time, CancellationToken cancellationToken)
    {
        var info = await new ImageSupply(engine, options.Say, time).NodeAsync(options.Image, cancellationToken);
        return new NodeImage(engine, labels, info, NodeCommandLine.Environment(options.Tuning), time);
    }

    public NodeImage With(IEnumerable<KeyValuePair<string, string>> variables) =>
        new(_engine, _labels, _info, _environment.SetItems(variables), _time) { Volumes = Volumes };

    public NodeImage With(string variable, string value) =>
        new(_engine, _labels, _info, _environment.SetItem(variable, value), _time) { Volumes = Volumes };

    public NodeImage With(Mount volume) =>
        new(_engine, _labels, _info, _environment, _time) { Volumes = Volumes.Add(volume) };

    /// <summary>Runs the image's help commands to discover its flags and capabilities.</summary>
    public async Task<NodeCommandLine> ProbeAsync(CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(
            With(PointProtocol.Variable, PointProtocol.PrintDigest)
                .RunProbeAsync("help", NodeCommandLine.HelpArguments, cancellationToken),
            RunProbeAsync("resync", NodeCommandLine.ResyncProbeArguments, cancellationToken));
        return new NodeCommandLine(answers[0].Output, resyncs: answers[1].ExitCode == 0);
    }

    public Task<CommandResult> PrintPointsAsync(CancellationToken cancellationToken)
    {
        var container = With(PointProtocol.Variable, PointProtocol.PrintTable)
            .Container(NodeCommandLine.HelpArguments, "none", mounts: null);
        return new OneShot(_engine, _time) { MaxOutput = PointProtocol.MaxTableLength }
            .RunAsync(_labels.Name("table"), container, ProbeLimit, cancellationToken);
    }

    /// <summary>Builds the parameters for an unprivileged container of this image.</summary>
    public CreateContainerParameters Container(ImmutableArray<string> arguments, string networkMode, IReadOnlyList<Mount>? mounts, string? node = null) => new()
    {
        Image = Id,
        Cmd = [.. _program, .. arguments],
        Env = [.. _environment.Select(variable => $"{variable.Key}={variable.Value}")],
        Labels = _labels.Of(node),
        Healthcheck = new HealthcheckConfig { Test = ["NONE"] },
        HostConfig = new HostConfig
        {
            NetworkMode = networkMode,
            Mounts = [.. Volumes.UnionBy(mounts ?? [], mount => mount.Target, StringComparer.Ordinal)],
            CapDrop = ["ALL"],
            SecurityOpt = ["no-new-privileges"],
            LogConfig = new LogConfig { Type = "json-file" },
        },
    };

    /// <summary>Creates a container without starting it, and returns its id.</summary>
    public Task<string> CreateAsync(string part, CreateContainerParameters container) => _engine.Containers.CreateAsync(_labels.Name(part), container, CancellationToken.None);

    /// <summary>Runs a container to completion and removes it.</summary>
    public Task<CommandResult> RunAsync(string part, CreateContainerParameters container, TimeSpan limit, CancellationToken cancellationToken) =>
        new OneShot(_engine, _time).RunAsync(_labels.Name(part), container, limit, cancellationToken);

    private Task<CommandResult> RunProbeAsync(string part, ImmutableArray<string> arguments, CancellationToken cancellationToken) =>
        RunAsync(part, Container(arguments, "none", mounts: null), ProbeLimit, cancellationToken);
}
