using Docker.DotNet;
using Docker.DotNet.Handler.Abstractions;
using DotNet.Testcontainers.Configurations;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>
/// Docker connection settings for Testcontainers. They use a separate transport, because Testcontainers caches its
/// client for the life of the process.
/// </summary>
internal sealed class EngineEndpoint(EngineAddress address, EngineVersion version, TimeProvider time, TimeSpan? returnLimit) : IDockerEndpointAuthenticationConfiguration
{
    public Version Version => new(version.Major, version.Minor);

    public Uri Endpoint => address.Endpoint;

    /// <summary>Always null, because the transport handles TLS certificates.</summary>
    public IAuthProvider? AuthProvider => null;

    public DockerClientBuilder GetDockerClientBuilder(Guid sessionId = default) => new EngineTransport(time, throwsRefusals: false, () => { }, returnLimit).Builder(address, version);
}
