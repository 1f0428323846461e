using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Docker.DotNet;
using Docker.DotNet.Models;
using DotNet.Testcontainers.Builders;

namespace Testcontainers.Elastickv;

/// <summary>The bridge network of one cluster, with a fixed address for each node.</summary>
internal sealed record ClusterNetwork(string Name, Subnets Addresses)
{
    private const int Tries = 20;

    /// <summary>Whether the containers can be reached by their own addresses: the bridge is on this machine.</summary>
    public bool IsReachable { get; } = IsOwn(Addresses.Gateway);

    /// <summary>
    /// Creates the network with a free subnet. Not cancellable, since a pending creation could not be cleaned up.
    /// </summary>
    /// <exception cref="ElastickvException">None is free.</exception>
    public static async Task<ClusterNetwork> CreateAsync(ClusterConfiguration cluster, string name)
    {
        DockerApiException? last = null;
        foreach (var subnet in Subnets.From((uint)RandomNumberGenerator.GetInt32(int.MaxValue), Tries))
        {
            try
            {
                await new NetworkBuilder()
                    .WithName(name)
                    .WithDockerEndpoint(cluster.Endpoint)
                    .WithLogger(cluster.Logger)
                    .WithCleanUp(cluster.CleansUp)
                    .WithLabel(cluster.Labels)
                    .WithCreateParameterModifier(network => network.IPAM = new IPAM { Config = [new IPAMConfig { Subnet = subnet.Range, Gateway = subnet.Gateway.ToString() }] })
                    .Build()
                    .CreateAsync(CancellationToken.None);
                return new ClusterNetwork(name, subnet);
            }
            catch (DockerApiException e) when (e.StatusCode is HttpStatusCode.Forbidden or HttpStatusCode.BadRequest
                && e.ResponseBody?.Contains("overlap", StringComparison.OrdinalIgnoreCase) == true)
            {
                last = e;
            }
        }

        throw new ElastickvException($"the Docker Engine has no free network for the cluster: {last?.ResponseBody?.Trim()}", last!);
    }

    /// <summary>
    /// Checks whether an address is local by binding to it. Enumerating interfaces can fail while another cluster
    /// removes its own.
    /// </summary>
    internal static bool IsOwn(IPAddress address)
    {
        using var socket = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            socket.Bind(new IPEndPoint(address, 0));
            return true;
        }
        catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AddressNotAvailable)
        {
            return false;
        }
    }
}
