using System.Net;
using DotNet.Testcontainers.Containers;

namespace Testcontainers.Elastickv;

/// <summary>One node of a cluster.</summary>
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
    /// What StackExchange.Redis must know: elastickv speaks RESP2, has no INFO and its like, and a SUBSCRIBE that is not read to its end can bring a node down.
    /// </summary>
    private const string ClientSettings =
        "protocol=resp2,abortConnect=false,tieBreaker=,configChannel=,setlib=false,$INFO=,$CONFIG=,$CLUSTER=,$ECHO=,$SUBSCRIBE=,$UNSUBSCRIBE=,$PSUBSCRIBE=,$PUBLISH=,$HELLO=,$CLIENT=,$SENTINEL=,$ROLE=,$TIME=";

    private readonly Func<int, IPEndPoint> _endpoint;

    internal ElastickvNode(NodePlace place, IContainer container, IContainer? toolbox, Func<int, IPEndPoint> endpoint) =>
        (Place, Container, Toolbox, _endpoint) = (place, container, toolbox, endpoint);

    /// <summary>Its <c>--raftId</c>: <c>n1</c>, <c>n2</c>, …</summary>
    public string Id => Place.Id;

    /// <summary>Its container: to stop, pause and start it again, and to read its log.</summary>
    public IContainer Container { get; }

    /// <summary>Where clients speak RESP to it. Known once it runs.</summary>
    public IPEndPoint Redis => _endpoint(RedisPort);

    /// <summary>Where clients speak DynamoDB to it. Known once it runs.</summary>
    public IPEndPoint Dynamo => _endpoint(DynamoPort);

    /// <summary>Where clients speak S3 to it, path style. Known once it runs.</summary>
    public IPEndPoint S3 => _endpoint(S3Port);

    /// <summary>Where clients speak SQS to it. Known once it runs.</summary>
    public IPEndPoint Sqs => _endpoint(SqsPort);

    /// <summary>Where its gRPC services answer. Known once it runs.</summary>
    public IPEndPoint Grpc => _endpoint(GrpcPort);

    /// <summary>
    /// The gRPC port of each Raft group, the default group first. RaftAdmin speaks for the port's group.
    /// </summary>
    public IReadOnlyList<IPEndPoint> GroupEndpoints => [.. Enumerable.Range(GrpcPort, Groups).Select(_endpoint)];

    /// <summary>For StackExchange.Redis. Write with <c>ExecuteAsync("SET", …)</c>: a follower answers <c>OK</c> in a form that <c>StringSetAsync</c> does not take.</summary>
    public string ConnectionString => $"{Redis},{ClientSettings}";

    /// <summary>The container beside it, which holds its network; null for none.</summary>
    public IContainer? Toolbox { get; }

    /// <summary>The next hop to its peers, where they are on other hosts; null where they are its neighbours.</summary>
    internal IPAddress? Gateway { get; init; }

    /// <summary>What the toolbox must do whenever it starts, so that the node has the address of its host; null where all nodes share one.</summary>
    internal string? HostScript { get; init; }

    /// <summary>Where it stands among its peers.</summary>
    internal NodePlace Place { get; }

    internal int Groups { get; init; } = 1;

    /// <summary>The address under which it reaches this machine; null if its Docker host is another one.</summary>
    internal IPAddress? ThisMachine { get; init; }
}
