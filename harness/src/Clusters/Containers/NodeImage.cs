using System.Collections.Immutable;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>The image under test: nothing is expected of it but an entry point or a default command that takes the node's flags.</summary>
internal sealed class NodeImage
{
    /// <summary>Generous, for a loaded machine; an entry point that takes a probe for a start would run on.</summary>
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

    /// <summary>Its digest: what a name means may change while a run goes on.</summary>
    public string Id { get; }

    /// <summary>The environment of every container of it.</summary>
    public ImmutableDictionary<string, string> Environment => _environment;

    private ImmutableArray<Mount> Volumes { get; init; } = [];

    /// <exception cref="ClusterException">The image is missing and cannot be pulled.</exception>
    public static async Task<NodeImage> FindAsync(
        EngineClient engine, RunLabels labels, DockerClusterOptions options, TimeProvider time, CancellationToken cancellationToken)
    {
        var info = await new ImageSupply(engine, options.Say, time).NodeAsync(options.Image, cancellationToken);
        return new NodeImage(engine, labels, info, NodeCommandLine.Environment(options.Tuning), time);
    }

    /// <summary>The same image with more variables.</summary>
    public NodeImage With(IEnumerable<KeyValuePair<string, string>> variables) =>
        new(_engine, _labels, _info, _environment.SetItems(variables), _time) { Volumes = Volumes };

    /// <summary>The same image with one more variable.</summary>
    public NodeImage With(string variable, string value) =>
        new(_engine, _labels, _info, _environment.SetItem(variable, value), _time) { Volumes = Volumes };

    /// <summary>The same image with a volume that all its containers mount.</summary>
    public NodeImage With(Mount volume) =>
        new(_engine, _labels, _info, _environment, _time) { Volumes = Volumes.Add(volume) };

    /// <summary>Asks it what it can do (see <see cref="NodeCommandLine"/>).</summary>
    public async Task<NodeCommandLine> ProbeAsync(CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(
            With(PointProtocol.Variable, PointProtocol.PrintDigest)
                .AskAsync("help", NodeCommandLine.HelpArguments, cancellationToken),
            AskAsync("resync", NodeCommandLine.ResyncProbeArguments, cancellationToken));
        return new NodeCommandLine(answers[0].Output, resyncs: answers[1].ExitCode == 0);
    }

    public Task<CommandResult> PrintPointsAsync(CancellationToken cancellationToken)
    {
        var container = With(PointProtocol.Variable, PointProtocol.PrintTable)
            .Container(NodeCommandLine.HelpArguments, "none", mounts: null);
        return new OneShot(_engine, _time) { MaxOutput = PointProtocol.MaxTableLength }
            .RunAsync(_labels.Name("table"), container, ProbeLimit, cancellationToken);
    }

    /// <summary>An offline command of it, in a network namespace that somebody else holds, without any privilege.</summary>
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

    /// <summary>Makes a container of it, which does not run yet. Returns its id.</summary>
    public Task<string> CreateAsync(string part, CreateContainerParameters container) => _engine.Containers.CreateAsync(_labels.Name(part), container, CancellationToken.None);

    /// <summary>Runs it as an offline command.</summary>
    public Task<CommandResult> RunAsync(string part, CreateContainerParameters container, TimeSpan limit, CancellationToken cancellationToken) =>
        new OneShot(_engine, _time).RunAsync(_labels.Name(part), container, limit, cancellationToken);

    private Task<CommandResult> AskAsync(string part, ImmutableArray<string> arguments, CancellationToken cancellationToken) =>
        RunAsync(part, Container(arguments, "none", mounts: null), ProbeLimit, cancellationToken);
}
