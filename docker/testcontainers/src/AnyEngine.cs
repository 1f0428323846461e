using Docker.DotNet;
using Docker.DotNet.Handler.Abstractions;
using DotNet.Testcontainers.Configurations;

namespace Testcontainers.Elastickv;

/// <summary>
/// The Docker CLI's endpoint, called without an API version. It is a fallback for Engines too old for Testcontainers to
/// detect, such as Debian 12's.
/// </summary>
internal sealed class AnyEngine : IDockerEndpointAuthenticationConfiguration
{
    public Version? Version => null;

    public Uri Endpoint { get; } = new DockerConfig().GetEndpoint();

    public IAuthProvider? AuthProvider => null;

    public DockerClientBuilder GetDockerClientBuilder(Guid sessionId = default) => new DockerClientBuilder().WithEndpoint(Endpoint);
}
