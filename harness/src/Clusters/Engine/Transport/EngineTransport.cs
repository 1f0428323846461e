using Docker.DotNet;
using Docker.DotNet.Handler.Abstractions;
using Microsoft.Extensions.Logging;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>
/// The HTTP transport for the Docker client library. Supports Unix sockets, TCP, TLS and SSH, each wrapped in an
/// <see cref="EngineGuard"/>.
/// </summary>
/// <param name="throwsRefusals">Whether a refusal is an <see cref="EngineException"/>, or the library's own exception.</param>
/// <param name="lost">Called when the Engine has stopped answering.</param>
/// <param name="returnLimit">
/// How long the host may be unreachable before it counts as lost; null for no grace period.
/// </param>
internal sealed class EngineTransport(TimeProvider time, bool throwsRefusals, Action lost, TimeSpan? returnLimit = null) : IDockerHandlerFactory<EngineAddress>
{
    private static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(5);

    /// <param name="version">The API version; null before negotiation.</param>
    public DockerClientBuilder Builder(EngineAddress address, EngineVersion? version) => new DockerClientBuilder()
        .WithEndpoint(address.Endpoint)
        .WithApiVersion(version is null ? null : new Version(version.Major, version.Minor))
        .WithTimeout(Timeout.InfiniteTimeSpan)
        .WithTransportOptions(this, address);

    public ResolvedTransport CreateHandler(EngineAddress transportOptions, ResolvedClientOptions clientOptions, ILogger logger)
    {
        var address = transportOptions;
        var handler = new SocketsHttpHandler
        {
            ConnectCallback = (_, cancellationToken) => EngineDial.ConnectAsync(address, cancellationToken),
            ConnectTimeout = ConnectLimit,
            UseProxy = false,
        };
        if (address.Certificates is { } folder)
            handler.SslOptions = EngineTls.Read(folder);
        var scheme = address.Certificates is null ? "http" : "https";
        var endpoint = address.Socket is null && !address.IsSsh ? new UriBuilder(scheme, address.Host, address.Port).Uri : new Uri("http://docker/");
        HttpMessageHandler guarded = returnLimit is { } limit
            ? new HostRetryHandler(new EngineGuard(handler, address, time, throwsRefusals, () => { }), limit, time, lost)
            : new EngineGuard(handler, address, time, throwsRefusals, lost);
        return new ResolvedTransport(guarded, endpoint);
    }

    public ResolvedTransport CreateHandler(ResolvedClientOptions clientOptions, ILogger logger) =>
        CreateHandler(EngineAddress.Parse(clientOptions.Endpoint.OriginalString, "the library's options"), clientOptions, logger);

    /// <summary>
    /// Returns the response stream, which <see cref="EngineGuard"/> has already made a <c>WriteClosableStream</c>.
    /// </summary>
    public async Task<WriteClosableStream> HijackStreamAsync(HttpContent content) => (WriteClosableStream)await content.ReadAsStreamAsync();
}
