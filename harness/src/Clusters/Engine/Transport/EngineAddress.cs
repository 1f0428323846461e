using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>Where a Docker Engine listens, as <c>DOCKER_HOST</c> spells it: <c>unix:///path</c>, <c>tcp://host:port</c> or <c>ssh://user@host</c>.</summary>
/// <param name="Endpoint">As it was given.</param>
/// <param name="Why">What named it, for people.</param>
/// <param name="Certificates">The folder with <c>ca.pem</c>, <c>cert.pem</c> and <c>key.pem</c>; null for a connection without TLS.</param>
public sealed record EngineAddress(Uri Endpoint, string Why, string? Certificates = null)
{
    public const string Variable = "DOCKER_HOST";

    private const int PlainPort = 2375;
    private const int TlsPort = 2376;

    /// <summary>The path of its unix socket; null for any other way.</summary>
    public string? Socket => Endpoint.Scheme == "unix" ? Endpoint.LocalPath : null;

    /// <summary>Whether it is reached through ssh.</summary>
    public bool IsSsh => Endpoint.Scheme == "ssh";

    /// <summary>The machine whose ports the Engine publishes.</summary>
    public string Host => Socket is null ? Endpoint.Host : "127.0.0.1";

    /// <summary>The port for tcp.</summary>
    public int Port => Endpoint.Port > 0 && Endpoint.Scheme == "tcp" ? Endpoint.Port : Certificates is null ? PlainPort : TlsPort;

    /// <summary>The Engine that the <c>docker</c> command would speak to.</summary>
    /// <exception cref="EngineException">What is configured cannot be used.</exception>
    public static EngineAddress FromEnvironment() => new EngineFinder(Environment.GetEnvironmentVariable).Find();

    /// <param name="text">The address.</param>
    /// <param name="why">What named it.</param>
    /// <param name="certificates">See <see cref="Certificates"/>.</param>
    /// <exception cref="EngineException">It is no address that can be used.</exception>
    public static EngineAddress Parse(string text, string why, string? certificates = null)
    {
        var isUsable = Uri.TryCreate(text.Trim(), UriKind.Absolute, out var endpoint) && endpoint.Scheme switch
        {
            "unix" => endpoint.LocalPath.Length > 1,
            "tcp" or "ssh" => endpoint.Host.Length > 0,
            _ => false,
        };
        return isUsable
            ? new EngineAddress(endpoint!, why, certificates)
            : throw new EngineException(string.Create(
                CultureInfo.InvariantCulture, $"{text} ({why}) is not a supported Docker Engine address: use unix:///path, tcp://host:port or ssh://user@host."));
    }

    public override string ToString() => Endpoint.OriginalString;
}
