namespace Testcontainers.Elastickv;

/// <summary>The flags that every elastickv takes, for a node in a container of its own.</summary>
internal static class NodeFlags
{
    /// <summary>Any port is free inside a node's own network. Metrics off loopback would need a token.</summary>
    private const string Metrics = "127.0.0.1:9090";

    public static IReadOnlyList<string> Of(NodePlace node, ClusterConfiguration configuration) =>
    [
        "--raftId", node.Id,
        "--address", $"{node.Address}:{ElastickvNode.GrpcPort}",
        "--redisAddress", $"{node.Address}:{ElastickvNode.RedisPort}",
        "--dynamoAddress", $"{node.Address}:{ElastickvNode.DynamoPort}",
        "--s3Address", $"{node.Address}:{ElastickvNode.S3Port}",
        "--sqsAddress", $"{node.Address}:{ElastickvNode.SqsPort}",
        "--metricsAddress", Metrics,
        "--raftDataDir", NodePaths.Data,
        "--raftRedisMap", LeaderMap(node, ElastickvNode.RedisPort),
        "--raftDynamoMap", LeaderMap(node, ElastickvNode.DynamoPort),
        "--raftS3Map", LeaderMap(node, ElastickvNode.S3Port),
        "--raftSqsMap", LeaderMap(node, ElastickvNode.SqsPort),
        "--raftBootstrapMembers", string.Join(',', node.Members.Select(member => $"{member.Id}={member.Address}:{ElastickvNode.GrpcPort}")),
        "--raftBootstrap",
        .. configuration.IsEncrypted ? ["--encryption-enabled", "--kekFile", NodePaths.Kek, "--encryptionSidecarPath", NodePaths.Sidecar] : (string[])[],
        .. configuration.Flags,
    ];

    /// <summary>Tells a follower where its leader serves a protocol. Without it the follower cannot forward.</summary>
    private static string LeaderMap(NodePlace node, int port) =>
        string.Join(',', node.Members.Select(member => $"{member.Address}:{ElastickvNode.GrpcPort}={member.Address}:{port}"));
}
