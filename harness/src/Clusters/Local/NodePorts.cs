using System.Net;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

internal sealed class NodePorts : IDisposable
{
    private const int Stride = 10;
    private const int PortsPerNode = 6;

    private readonly PortReservation[] _reserved;

    private NodePorts(PortReservation[] reserved) => _reserved = reserved;

    public IPEndPoint Raft => _reserved[0].Address;

    public IPEndPoint Redis => _reserved[1].Address;

    public IPEndPoint Metrics => _reserved[2].Address;

    public IPEndPoint Dynamo => _reserved[3].Address;

    public IPEndPoint S3 => _reserved[4].Address;

    public IPEndPoint Sqs => _reserved[5].Address;

    /// <summary>The pprof endpoint, which uses an ephemeral port even if a base port is set.</summary>
    public IPEndPoint Pprof => _reserved[^1].Address;

    /// <summary>The Raft and gRPC endpoints of groups 2 and up.</summary>
    public IEnumerable<IPEndPoint> OtherGroups => _reserved[PortsPerNode..^1].Select(port => port.Address);

    /// <summary>
    /// Reserves ports for the node with this zero-based number. Uses ephemeral ports if there is no base port.
    /// </summary>
    /// <exception cref="ClusterException">One of them is in use.</exception>
    public static NodePorts Reserve(int? basePort, int number, int groups = 1)
    {
        var reserved = new List<PortReservation>(PortsPerNode);
        try
        {
            for (var i = 0; i < PortsPerNode + groups - 1; i++)
                reserved.Add(new PortReservation(basePort is { } first ? first + (number * Stride) + i : 0));
            return new NodePorts([.. reserved, new PortReservation(0)]);
        }
        catch (ClusterException)
        {
            reserved.ForEach(port => port.Dispose());
            throw;
        }
    }

    public void Dispose() => Array.ForEach(_reserved, port => port.Dispose());
}
