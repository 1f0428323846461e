using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>Where a Docker Engine listens, as <c>DOCKER_HOST</c> spells it: <c>unix:///path</c>, <c>tcp://host:port</c> or <c>ssh://user@host</c>.</summary>
/// <param name="Why">The source of the address, for messages.</param>
/// <param name="Certificates">The folder with <c>ca.pem</c>, <c>cert.pem</c> and <c>key.pem</c>; null for a connection without TLS.</param>
internal sealed record EngineAddress(Uri Endpoint, string Why, string? Certificates = null)
{
    public const string Variable = "DOCKER_HOST";

    private const int PlainPort = 2375;
    private const int TlsPort = 2376;

    /// <summary>The Unix socket path; null for other schemes.</summary>
    public string? Socket => Endpoint.Scheme == "unix" ? Endpoint.LocalPath : null;

    public bool IsSsh => Endpoint.Scheme == "ssh";

    /// <summary>The machine whose ports the Engine publishes.</summary>
    public string Host => Socket is null ? Endpoint.Host : "127.0.0.1";

    /// <summary>The TCP port, which defaults to 2375, or 2376 with TLS.</summary>
    public int Port => Endpoint.Port > 0 && Endpoint.Scheme == "tcp" ? Endpoint.Port : Certificates is null ? PlainPort : TlsPort;

    /// <summary>Returns the address that the <c>docker</c> CLI would use.</summary>
    /// <exception cref="EngineException">The configuration is invalid.</exception>
    public static EngineAddress FromEnvironment() => new EngineFinder(Environment.GetEnvironmentVariable).Find();

    /// <param name="why">The source of the address, for messages.</param>
    /// <param name="certificates">See <see cref="Certificates"/>.</param>
    /// <exception cref="EngineException">The address is malformed or unsupported.</exception>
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
