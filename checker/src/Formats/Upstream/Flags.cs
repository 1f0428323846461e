namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The node's flags that the suite passes or looks for, without dashes.</summary>
internal static class Flags
{
    public const string Enabled = "encryption-enabled", SidecarPath = "encryptionSidecarPath";
    public const string KekFile = "kekFile", KekUri = "kekUri", RotateOnStartup = "encryption-rotate-on-startup";

    public const string Id = "raftId";
    public const string Bootstrap = "raftBootstrap", BootstrapMembers = "raftBootstrapMembers";
    public const string Groups = "raftGroups", GroupPeers = "raftGroupPeers", ShardRanges = "shardRanges";

    /// <summary>A node that joins must be given both.</summary>
    public const string JoinAsLearner = "raftJoinAsLearner", JoinMembers = "raftJoinMembers";

    public const string DynamoAddress = "dynamoAddress", S3Address = "s3Address", SqsAddress = "sqsAddress";
    public const string SqsMap = "raftSqsMap", BlobTokenFile = "s3BlobPeerTokenFile";
    public const string AdminWithoutToken = "adminInsecureNoAuth", AdminTokenFile = "adminTokenFile";
    public const string PprofAddress = "pprofAddress", PprofToken = "pprofToken";

    // Only the reference node has these.
    public const string NextKekFile = "kekNextFile", WriteBudget = "encryption-write-budget";
    public const string Compress = "encryption-compress", KillAtStep = "killAtStep", Defect = "defect";

    /// <summary>The suite does not use these features, so their flags tell elastickv from any other node.</summary>
    public static IReadOnlyList<string> Distinctive { get; } = ["keyvizEnabled", "filesystemMount", "leaderBalance"];
}
