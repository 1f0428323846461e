using System.Net;
using DotNet.Testcontainers.Containers;

namespace Testcontainers.Elastickv;

/// <summary>The container and endpoints of one elastickv node.</summary>
public sealed class ElastickvNode
{
    public const int RedisPort = 6379;
    public const int GrpcPort = 50051;
    public const int DynamoPort = 8000;
    public const int S3Port = 9000;
    public const int SqsPort = 9324;

    /// <summary>The label of a node's containers that holds its id.</summary>
    public const string Label = "elastickv.node";

    /// <summary>
    /// The StackExchange.Redis options for elastickv, which uses RESP2, lacks INFO and similar commands, and can crash
    /// on an unread SUBSCRIBE.
    /// </summary>
    private const string ClientSettings =
        "protocol=resp2,abortConnect=false,tieBreaker=,configChannel=,setlib=false,$INFO=,$CONFIG=,$CLUSTER=,$ECHO=,"
        + "$SUBSCRIBE=,$UNSUBSCRIBE=,$PSUBSCRIBE=,$PUBLISH=,$HELLO=,$CLIENT=,$SENTINEL=,$ROLE=,$TIME=";

    private readonly Func<int, IPEndPoint> _endpoint;

    internal ElastickvNode(NodePlace place, IContainer container, IContainer? toolbox, Func<int, IPEndPoint> endpoint) =>
        (Place, Container, Toolbox, _endpoint) = (place, container, toolbox, endpoint);

    /// <summary>The node's <c>--raftId</c>: <c>n1</c>, <c>n2</c>, …</summary>
    public string Id => Place.Id;

    /// <summary>The node's container, for stopping, pausing, restarting and reading logs.</summary>
    public IContainer Container { get; }

    /// <summary>The RESP endpoint, available once the node has started.</summary>
    public IPEndPoint Redis => _endpoint(RedisPort);

    /// <summary>The DynamoDB endpoint, available once the node has started.</summary>
    public IPEndPoint Dynamo => _endpoint(DynamoPort);

    /// <summary>The path-style S3 endpoint, available once the node has started.</summary>
    public IPEndPoint S3 => _endpoint(S3Port);

    /// <summary>The SQS endpoint, available once the node has started.</summary>
    public IPEndPoint Sqs => _endpoint(SqsPort);

    /// <summary>The gRPC endpoint, available once the node has started.</summary>
    public IPEndPoint Grpc => _endpoint(GrpcPort);

    /// <summary>
    /// The gRPC endpoint of each Raft group, default group first. RaftAdmin calls apply to the endpoint's group.
    /// </summary>
    public IReadOnlyList<IPEndPoint> GroupEndpoints => [.. Enumerable.Range(GrpcPort, Groups).Select(_endpoint)];

    /// <summary>
    /// A StackExchange.Redis connection string. Write with <c>ExecuteAsync("SET", …)</c>, because <c>StringSetAsync</c>
    /// rejects a follower's form of <c>OK</c>.
    /// </summary>
    public string ConnectionString => $"{Redis},{ClientSettings}";

    /// <summary>The helper container that owns the node's network namespace; null for none.</summary>
    public IContainer? Toolbox { get; }

    /// <summary>The next hop to peers on other hosts; null in a single-host cluster.</summary>
    internal IPAddress? Gateway { get; init; }

    /// <summary>
    /// The script that the toolbox runs at each start to give the node its host's address; null in a single-host
    /// cluster.
    /// </summary>
    internal string? HostScript { get; init; }

    /// <summary>The node's id and address, and those of all members.</summary>
    internal NodePlace Place { get; }

    internal int Groups { get; init; } = 1;

    /// <summary>The address at which the node can reach this machine; null if its Docker host is remote.</summary>
    internal IPAddress? ThisMachine { get; init; }
}
