using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The command-line values that determine the driver; each is null if omitted.</summary>
/// <param name="Driver"><c>docker</c> or <c>process</c>.</param>
internal sealed record DriverRequest(string? Driver, string? NodeBinary, string? Image)
{
    public const string Process = "process";
    public const string Docker = "docker";
    public const string AgainstOption = "--against";

    /// <summary>The Engine of each node, for a cluster on several hosts; empty for one Engine.</summary>
    public ImmutableSortedDictionary<string, EngineAddress> Engines { get; init; } = ImmutableSortedDictionary<string, EngineAddress>.Empty;

    /// <exception cref="BadInputException">The options are invalid or conflict.</exception>
    public void Check()
    {
        if (Driver is not (null or Process or Docker))
            throw new BadInputException($"--driver {Driver} is unknown: use --driver process or --driver docker.");
        if (Image is not null && (Driver == Process || NodeBinary is not null))
            throw new BadInputException("--image needs the Docker driver: leave out --driver process and --node-binary.");
        if (Engines.Count > 0 && (Driver == Process || NodeBinary is not null))
            throw new BadInputException("--engine puts nodes on Docker hosts: leave out --driver process and --node-binary.");
        if (NodeBinary is not null && Driver == Docker)
            throw new BadInputException("--node-binary needs the process driver: leave out --driver docker, or name an image with --image.");
    }
}
