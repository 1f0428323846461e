using System.Collections.Immutable;
using System.Net;
using Elastickv.Node.Configuration;
using Elastickv.Node.Defects;
using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Transcripts;

/// <summary>Three nodes in the upstream profile that serve all four client protocols.</summary>
internal sealed class UpstreamCluster : IAsyncDisposable
{
    private const int Nodes = 3;

    private static readonly string[] Protocols = ["redis", "dynamodb", "s3", "sqs"];

    private readonly int[] _ports = FreePorts.Take(Nodes * Protocols.Length);
    private readonly TestCluster _cluster;
    private int _leader;

    private UpstreamCluster(bool hasHttpMaps, ImmutableArray<string> defects)
    {
        _cluster = new TestCluster(Nodes) { IsStable = true, Seams = DefectCatalogue.Plant(defects) };
        _cluster.Adjust = options =>
        {
            int node = _cluster.FounderIds.ToList().IndexOf(options.RaftId);
            options = options with
            {
                Profile = NodeProfile.Upstream,
                Tuning = options.Tuning with { ElectionMs = 4000 },
                RedisAddress = Address("redis", node),
                DynamoAddress = Address("dynamodb", node),
                S3Address = Address("s3", node),
                SqsAddress = Address("sqs", node),
                RedisByRaftAddress = Map("redis"),
            };
            return !hasHttpMaps ? options : options with
            {
                DynamoByRaftAddress = Map("dynamodb"),
                S3ByRaftAddress = Map("s3"),
                SqsByRaftAddress = Map("sqs"),
            };
        };
    }

    public static async Task<UpstreamCluster> StartAsync(bool hasHttpMaps, params ImmutableArray<string> defects)
    {
        var started = new UpstreamCluster(hasHttpMaps, defects);
        TestCluster cluster = started._cluster;
        await cluster.StartAllAsync();
        started._leader = await cluster.LeaderAsync();
        await TestCluster.UntilAsync(
            () => cluster.Running.All(node => cluster[node].Consensus.Status.LeaderId is not null),
            "leader on every node");
        return started;
    }

    /// <param name="protocol">The name of a transcript.</param>
    /// <param name="via"><c>leader</c> or <c>follower</c>.</param>
    public IPEndPoint EndPoint(string protocol, string via) =>
        IPEndPoint.Parse(Address(protocol, via == "leader" ? _leader : (_leader + 1) % Nodes));

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private string Address(string protocol, int node) =>
        $"127.0.0.1:{_ports[(Array.IndexOf(Protocols, protocol) * Nodes) + node]}";

    private ImmutableDictionary<string, string> Map(string protocol) =>
        Enumerable.Range(0, Nodes).ToImmutableDictionary(_cluster.Address, node => Address(protocol, node));
}
