using Elastickv.Jepsen.Checker.Formats.Upstream;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>The addresses, files and flags of the nodes that a shell script starts on loopback.</summary>
/// <remarks>A port is the script's variable <c>p</c>, the node's number, and a digit for the service.</remarks>
internal static class ShellNodes
{
    public const string Kek = "kek", Sidecar = $"encryption/{DataPaths.Sidecar}", Data = "data";
    public const int Redis = 6, Dynamo = 7, S3 = 8, Sqs = 9;

    private const int Metrics = 0;

    /// <param name="node">A number, or a shell variable that holds one.</param>
    /// <param name="service">One of the constants, or likewise the number of a Raft group.</param>
    public static string Port(object node, object service) => $"${{p}}{node}{service}";

    /// <inheritdoc cref="Port" path="/param"/>
    public static string Address(object node, object service) => $"127.0.0.1:{Port(node, service)}";

    /// <summary>Lists the flags, as shell words, of the node whose number is a function's first argument.</summary>
    /// <param name="servesAws">Whether the nodes serve S3 and SQS, and forward AWS requests.</param>
    public static IEnumerable<string> ListFlags(int nodes, int groups, bool isEncrypted, bool servesAws)
    {
        const string Own = "${1}";
        var words = new NodeFlags
        {
            Own = Describe(Own),
            Members = [.. Enumerable.Range(1, nodes).Select(node => Describe(node))],
            MetricsAddress = Address(Own, Metrics),
            DataDirectory = $"n{Own}/{Data}",
            ShardRanges = ShardLayout.ListLetterRanges,
            SidecarPath = isEncrypted ? $"n{Own}/{Sidecar}" : null,
            KekFile = Kek,
        }.ToArguments(flag => servesAws || flag == Flags.DynamoAddress);
        return string.Join(' ', words.Select(word => word.Contains(';') ? $"\"{word}\"" : word))[2..].Split(" --")
            .Select(flag => $"--{flag}");

        NodeAddresses Describe(object node) => new(
            $"n{node}",
            [.. Enumerable.Range(1, groups).Select(group => Address(node, group))],
            Address(node, Redis),
            Address(node, Dynamo),
            Address(node, S3),
            Address(node, Sqs));
    }
}
