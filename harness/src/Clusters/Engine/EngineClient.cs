using System.Text.Json;
using Docker.DotNet;
using DotNet.Testcontainers.Configurations;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>
/// A thread-safe client for the parts of the Docker API that the suite uses. Failures throw
/// <see cref="EngineException"/>. All calls time out, except those that wait by design.
/// </summary>
internal sealed class EngineClient : IDisposable
{
    private readonly DockerClient _docker;
    private readonly CancellationTokenSource _lost;
    private readonly TimeProvider _time;
    private readonly TimeSpan? _returnLimit;

    private EngineClient(DockerClient docker, EngineAddress address, EngineVersion version, CancellationTokenSource lost, TimeProvider time, TimeSpan? returnLimit)
    {
        (_docker, Address, ApiVersion, _lost, _time, _returnLimit) = (docker, address, version, lost, time, returnLimit);
        Containers = new EngineContainers(docker, time);
        Resources = new EngineResources(docker);
        Images = new EngineImages(docker);
    }

    public EngineAddress Address { get; }

    public EngineVersion ApiVersion { get; }

    /// <summary>The Engine's own version, <c>20.10.24</c>.</summary>
    public required string ServerVersion { get; init; }

    public required string KernelVersion { get; init; }

    /// <summary>A token that is cancelled when the Engine stops responding.</summary>
    public CancellationToken Lost => _lost.Token;

    public EngineContainers Containers { get; }

    /// <summary>Operations on images, networks and volumes.</summary>
    public EngineResources Resources { get; }

    internal EngineImages Images { get; }

    /// <summary>
    /// The connection settings for Testcontainers, whose calls throw the Docker library's own exceptions.
    /// </summary>
    internal IDockerEndpointAuthenticationConfiguration Endpoint => new EngineEndpoint(Address, ApiVersion, _time, _returnLimit);

    /// <summary>Connects and negotiates an API version.</summary>
    /// <param name="returnLimit">
    /// How long the host may later be unreachable before it counts as lost; null to give up on the first unanswered
    /// call.
    /// </param>
    /// <exception cref="EngineException">No usable Engine responds at the address.</exception>
    public static async Task<EngineClient> ConnectAsync(EngineAddress address, TimeProvider time, CancellationToken cancellationToken, TimeSpan? returnLimit = null)
    {
        var lost = new CancellationTokenSource();
        var transport = new EngineTransport(time, throwsRefusals: true, lost.Cancel);
        try
        {
            using var first = transport.Builder(address, version: null).Build();
            var reply = await first.System.GetVersionAsync(cancellationToken);
            var version = EngineVersion.Negotiate(EngineVersion.Parse(reply.MinAPIVersion), EngineVersion.Parse(reply.APIVersion));
            var lasting = new EngineTransport(time, throwsRefusals: true, lost.Cancel, returnLimit);
            return new EngineClient(lasting.Builder(address, version).Build(), address, version, lost, time, returnLimit) { ServerVersion = reply.Version, KernelVersion = reply.KernelVersion ?? "" };
        }
        catch (JsonException e)
        {
            lost.Dispose();
            throw new EngineException($"the server at {address} is not a Docker Engine: {e.Message}", e);
        }
        catch
        {
            lost.Dispose();
            throw;
        }
    }

    /// <summary>The machine that the Engine runs on: its memory in bytes, and the name of its operating system.</summary>
    public async Task<(long Memory, string OperatingSystem)> MachineAsync(CancellationToken cancellationToken)
    {
        var info = await _docker.System.GetSystemInfoAsync(cancellationToken);
        return (info.MemTotal, info.OperatingSystem);
    }

    public void Dispose()
    {
        _docker.Dispose();
        _lost.Dispose();
    }
}
