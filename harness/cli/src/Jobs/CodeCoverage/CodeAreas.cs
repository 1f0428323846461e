using System.Collections.Immutable;

namespace Elastickv.Jepsen.Cli.Jobs.CodeCoverage;

/// <summary>Classifies source files into areas such as encryption or Raft by keywords in their paths.</summary>
internal static class CodeAreas
{
    public const string Encryption = "encryption", Raft = "Raft";
    private const string Snapshots = "snapshots", Transactions = "transactions", Adapters = "adapters", Other = "other";

    /// <summary>
    /// The path keywords of each area; the first match wins. Planted defects and generated code have no area.
    /// </summary>
    private static readonly (string? Area, string[] Words)[] Rules =
    [
        (null, ["/defects/", "/obj/", ".pb.go"]),

        // The reference node's imitation of elastickv runs only in its upstream profile.
        (Other, ["/upstream", "/bench/"]),
        (Encryption, ["encryption", "envelope", "/guards/", "/rollout/", "/writers/", "/rewrite", "/jobs/"]),
        (Raft, ["/raft", "/consensus/"]),
        (Snapshots, ["snapshot"]),
        (Adapters, ["/adapter/", "/redis/", "/dynamo/", "/s3/", "/sqs/", "/rawkv/", "/awsjson/"]),
        (Transactions, ["/kv/", "/shards/", "transaction", "mvcc"]),
        (Other, [""]),
    ];

    public static ImmutableArray<string> All { get; } = [Encryption, Raft, Snapshots, Transactions, Adapters, Other];

    /// <param name="file">A path within the node's source.</param>
    public static string? Find(string file) => Rules
        .First(rule => rule.Words.Any(word => $"/{file}".Contains(word, StringComparison.OrdinalIgnoreCase))).Area;
}
