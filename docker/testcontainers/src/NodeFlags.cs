using System.Net;

namespace Testcontainers.Elastickv;

/// <summary>
/// Builds a node's command line, for the Testcontainers module and the suite's process and Docker drivers.
/// </summary>
internal sealed record NodeFlags
{
    public const string KekUriFlag = "kekUri";
    public const string NextKekFlag = "kekNextFile";

    public required NodeAddresses Own { get; init; }

    /// <summary>The addresses of all members, including this one, as this node reaches them.</summary>
    public required IReadOnlyList<NodeAddresses> Members { get; init; }

    public required string MetricsAddress { get; init; }

    public required string DataDirectory { get; init; }

    /// <summary>The value of <c>--shardRanges</c> for a number of groups.</summary>
    public required Func<int, string> ShardRanges { get; init; }

    /// <summary>The path of <c>keys.json</c>; null to start without encryption.</summary>
    public required string? SidecarPath { get; init; }

    public required string KekFile { get; init; }

    /// <summary>The key service URI, which replaces <see cref="KekFile"/> if set.</summary>
    public string? KekUri { get; init; }

    public string? NextKekFile { get; init; }

    /// <summary>The command line of a node in a container of its own.</summary>
    public static IReadOnlyList<string> Of(NodePlace node, ClusterConfiguration configuration)
    {
        var flags = new NodeFlags
        {
            Own = InContainer(node.Id, node.Address, configuration.Groups),
            Members = [.. node.Members.Select(member => InContainer(member.Id, member.Address, configuration.Groups))],
            // Any port is free inside a node's own network. Metrics off loopback would need a token.
            MetricsAddress = "127.0.0.1:9090",
            DataDirectory = NodePaths.Data,
            ShardRanges = SplitAlphabet,
            SidecarPath = configuration.IsEncrypted ? NodePaths.Sidecar : null,
            KekFile = NodePaths.Kek,
        };
        return [.. flags.ToArguments(_ => true), .. configuration.Flags];
    }

    /// <param name="hasFlag">Whether the build takes a flag that some builds lack.</param>
    public List<string> ToArguments(Func<string, bool> hasFlag)
    {
        List<string> arguments =
        [
            "--raftId", Own.Id,
            "--address", Own.Raft[0],
            "--redisAddress", Own.Redis,
            "--metricsAddress", MetricsAddress,
            "--raftDataDir", DataDirectory,
            "--raftRedisMap", LeaderMap(member => member.Redis),
            .. MemberFlags(),
            "--raftBootstrap",
        ];
        if (SidecarPath is not null)
        {
            string[] kek = KekUri is null ? ["--kekFile", KekFile] : [$"--{KekUriFlag}", KekUri];
            arguments.AddRange(["--encryption-enabled", .. kek, "--encryptionSidecarPath", SidecarPath]);
            AddOptional(NextKekFlag, NextKekFile);
        }

        AddOptional("dynamoAddress", Own.Dynamo);
        AddOptional("raftDynamoMap", LeaderMap(member => member.Dynamo));
        AddOptional("s3Address", Own.S3);
        AddOptional("raftS3Map", LeaderMap(member => member.S3));
        AddOptional("sqsAddress", Own.Sqs);
        AddOptional("raftSqsMap", LeaderMap(member => member.Sqs));
        return arguments;

        void AddOptional(string flag, string? value)
        {
            if (value is not null && hasFlag(flag))
                arguments.AddRange([$"--{flag}", value]);
        }
    }

    private static NodeAddresses InContainer(string id, IPAddress host, int groups) => new(
        id,
        [.. Enumerable.Range(ElastickvNode.GrpcPort, groups).Select(port => $"{host}:{port}")],
        $"{host}:{ElastickvNode.RedisPort}",
        $"{host}:{ElastickvNode.DynamoPort}",
        $"{host}:{ElastickvNode.S3Port}",
        $"{host}:{ElastickvNode.SqsPort}");

    private static string SplitAlphabet(int count)
    {
        var ranges = Enumerable.Range(1, count).Select(group => $"{Start(group)}:{Start(group + 1)}={group}");
        return string.Join(',', ranges);

        string Start(int group) => group == 1 || group > count ? "" : $"{(char)('a' + (26 * (group - 1) / count))}";
    }

    /// <summary>
    /// Formats the map from each Raft address to a protocol address, which followers use to forward requests to the
    /// leader.
    /// </summary>
    private string LeaderMap(Func<NodeAddresses, string> target) => string.Join(
        ',',
        from member in Members
        where target(member).Length > 0
        from address in member.Raft.Append(member.RaftAlias)
        where address is not null
        select $"{address}={target(member)}");

    private string[] MemberFlags()
    {
        var own = (Members.FirstOrDefault(member => member.Id == Own.Id) ?? Own).Raft;

        // elastickv refuses a list with one peer. Without the list, the node founds each group alone.
        string[] peers = Members.Count == 1
            ? []
            : ["--raftGroupPeers", string.Join(';', own.Select((_, index) => $"{index + 1}={Peers(index, '@')}"))];
        return own.Count == 1
            ? ["--raftBootstrapMembers", Peers(0, '=')]
            :
            [
                "--raftGroups", string.Join(',', own.Select((address, index) => $"{index + 1}={address}")),
                .. peers,
                "--shardRanges", ShardRanges(own.Count),
            ];

        string Peers(int index, char sign) =>
            string.Join(',', Members.Select(member => $"{member.Id}{sign}{member.Raft[index]}"));
    }
}
