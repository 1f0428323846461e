using System.Text.Json;
using Docker.DotNet;
using DotNet.Testcontainers.Configurations;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>
/// A Docker Engine, as far as the suite needs it, on Docker's client library. Every call throws <see cref="EngineException"/> with the Engine's own message. A call
/// that is not answered in time fails; only those that wait for something on purpose have no limit but their token. May be used from many threads.
/// </summary>
public sealed class EngineClient : IDisposable
{
    private readonly DockerClient _docker;
    private readonly CancellationTokenSource _lost;
    private readonly TimeProvider _time;
    private readonly TimeSpan? _returnLimit;

    private EngineClient(DockerClient docker, EngineAddress address, EngineVersion version, CancellationTokenSource lost, TimeProvider time, TimeSpan? returnLimit)
    {
        (_docker, Address, ApiVersion, _lost, _time, _returnLimit) = (docker, address, version, lost, time, returnLimit);
        Containers = new EngineContainers(docker, time);
        Things = new EngineThings(docker);
        Images = new EngineImages(docker);
    }

    public EngineAddress Address { get; }

    /// <summary>The version of the API that both speak.</summary>
    public EngineVersion ApiVersion { get; }

    /// <summary>The Engine's own version, <c>20.10.24</c>.</summary>
    public required string ServerVersion { get; init; }

    /// <summary>The kernel that its containers run on.</summary>
    public required string KernelVersion { get; init; }

    /// <summary>Cancelled when the Engine has stopped answering: nothing that needs it can go on.</summary>
    public CancellationToken Lost => _lost.Token;

    public EngineContainers Containers { get; }

    /// <summary>Its images, networks and volumes.</summary>
    public EngineThings Things { get; }

    internal EngineImages Images { get; }

    /// <summary>The same road to the same Engine, for Testcontainers; refusals are Docker's own exceptions there.</summary>
    internal IDockerEndpointAuthenticationConfiguration Endpoint => new EngineEndpoint(Address, ApiVersion, _time, _returnLimit);

    /// <summary>Connects, and settles on a version of the API.</summary>
    /// <param name="returnLimit">How long its host may be down later without being lost; null for an Engine that is lost with the first call that it does not answer.</param>
    /// <exception cref="EngineException">Nothing answers there, or something that is no usable Engine.</exception>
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
