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
        "--raftRedisMap", LeaderMap(node, configuration.Groups, ElastickvNode.RedisPort),
        "--raftDynamoMap", LeaderMap(node, configuration.Groups, ElastickvNode.DynamoPort),
        "--raftS3Map", LeaderMap(node, configuration.Groups, ElastickvNode.S3Port),
        "--raftSqsMap", LeaderMap(node, configuration.Groups, ElastickvNode.SqsPort),
        .. MemberFlags(node, configuration.Groups),
        "--raftBootstrap",
        .. configuration.IsEncrypted ? ["--encryption-enabled", "--kekFile", NodePaths.Kek, "--encryptionSidecarPath", NodePaths.Sidecar] : (string[])[],
        .. configuration.Flags,
    ];

    /// <summary>Tells a follower where its leader serves a protocol. Without it the follower cannot forward.</summary>
    private static string LeaderMap(NodePlace node, int groups, int port) => string.Join(
        ',',
        from member in node.Members
        from raft in Enumerable.Range(ElastickvNode.GrpcPort, groups)
        select $"{member.Address}:{raft}={member.Address}:{port}");

    private static string[] MemberFlags(NodePlace node, int count)
    {
        var groups = Enumerable.Range(1, count).ToList();
        return count == 1
            ? ["--raftBootstrapMembers", Members(1, '=')]
            :
            [
                "--raftGroups", string.Join(',', groups.Select(group => $"{group}={node.Address}:{Port(group)}")),
                "--raftGroupPeers", string.Join(';', groups.Select(group => $"{group}={Members(group, '@')}")),
                "--shardRanges", string.Join(',', groups.Select(group => $"{Start(group)}:{Start(group + 1)}={group}")),
            ];

        static int Port(int group) => ElastickvNode.GrpcPort + group - 1;

        string Members(int group, char sign) =>
            string.Join(',', node.Members.Select(member => $"{member.Id}{sign}{member.Address}:{Port(group)}"));

        string Start(int group) => group == 1 || group > count ? "" : $"{(char)('a' + (26 * (group - 1) / count))}";
    }
}
