namespace Elastickv.Node.Configuration;

/// <summary>Defines the node's supported, ignored and rejected command-line flags (spec §12.1).</summary>
internal static class NodeFlags
{
    /// <summary>
    /// Flags of upstream features that this node lacks, accepted so that both can share a command line.
    /// </summary>
    private static readonly string[] IgnoredStrings =
    [
        "adminFullAccessKeys", "adminListen", "adminReadOnlyAccessKeys", "adminSessionSigningKey", "adminSessionSigningKeyFile",
        "adminSessionSigningKeyPrevious", "adminSessionSigningKeyPreviousFile", "adminTLSCertFile", "adminTLSKeyFile", "adminTokenFile",
        "redisLuaMaxIdleStates",
        "s3BlobPeerTokenFile", "s3CredentialsFile", "s3Region", "sqsCredentialsFile", "sqsFifoPartitionMap", "sqsRegion",
        "tsoBatchSize",
    ];

    private static readonly string[] IgnoredBools =
    [
        "adminAllowInsecureDevCookie", "adminAllowPlaintextNonLoopback", "adminEnabled", "adminInsecureNoAuth", "s3PathStyleOnly", "tsoEnabled",
    ];



    /// <param name="extras">Whether flags that upstream does not have are known.</param>
    public static GoFlags Create(bool extras = true)
    {
        var flags = new GoFlags();
        flags.AddString("raftId", "", "unique id of this node (required)");
        flags.AddString("address", "localhost:50051", "address of Raft and gRPC");
        flags.AddString("redisAddress", "localhost:6379", "address of the Redis protocol");
        flags.AddString("dynamoAddress", "", "address of the DynamoDB protocol; empty for none");
        flags.AddString("s3Address", "", "address of the S3 protocol; empty for none");
        flags.AddString("sqsAddress", "", "address of the SQS protocol; empty for none");
        flags.AddString("metricsAddress", "localhost:9090", "address of /metrics; empty for none");
        flags.AddString("metricsToken", "", "bearer token of /metrics; required off loopback");
        flags.AddString("pprofAddress", "", "address of /debug/pprof, which has only totals; empty for none");
        flags.AddString("pprofToken", "", "bearer token of /debug/pprof; required off loopback");
        flags.AddString("raftEngine", "etcd", "Raft engine; only etcd");
        flags.AddString("raftDataDir", "data/", "directory of the Raft data");
        flags.AddBool("raftBootstrap", "bootstrap a new cluster");
        flags.AddString("raftBootstrapMembers", "", "members of the new cluster: id=host:port,...");
        flags.AddString("raftJoinMembers", "", "members of the group that this node will be added to: id=host:port,...");
        flags.AddBool("raftJoinAsLearner", "it is to be added as a learner first; needs --raftJoinMembers");
        flags.AddString("raftGroups", "", "this node's address in each Raft group: group=host:port,...");
        flags.AddString("raftGroupPeers", "", "members of each new group: group=id@host:port,...;group=...");
        flags.AddString("shardRanges", "", "the group of each range of keys: start:end=group,...");
        flags.AddString("raftRedisMap", "", "Redis address by Raft address: host:port=host:port,...");
        flags.AddString("raftDynamoMap", "", "DynamoDB address by Raft address, in the same form");
        flags.AddString("raftS3Map", "", "S3 address by Raft address, in the same form");
        flags.AddString("raftSqsMap", "", "SQS address by Raft address, in the same form");
        flags.AddBool("encryption-enabled", "take part in data-at-rest encryption");
        flags.AddString("kekFile", "", "file of the 32-byte key encryption key");
        flags.AddString(
            "kekUri",
            "",
            "key service of the key encryption key: vault-transit://, aws-kms:// or gcp-kms://; "
            + "ELASTICKV_GCP_KMS_ENDPOINT names an emulator of the last");
        flags.AddString("kekNextFile", "", "file of the key encryption key that is to replace it: see admin encryption rewrap-deks");
        flags.AddBool("encryption-rotate-on-startup", "give each active purpose a new key before serving, if this node leads");
        flags.AddBool("encryption-compress", "compress values with Snappy before they are sealed");
        flags.AddString("encryptionSidecarPath", "", "path of keys.json; its directory must exist");
        if (extras)
        {
            flags.AddString("encryption-write-budget", "", "writes allowed under one key in one process (default 2^32)");
            flags.AddString("killAtStep", "", "end as by SIGKILL at this step that lasts, a write, a flush or a rename, counted from the start: to try what a kill leaves");
            flags.AddString("defect", "", "plant defects: names or U-numbers, comma-separated; see the command defects");
        }

        foreach (var name in IgnoredStrings)
            flags.AddString(name, "", "accepted and ignored");
        foreach (var name in IgnoredBools)
            flags.AddBool(name, "accepted and ignored");

        return flags;
    }

    /// <exception cref="RefusalException">A flag is set that this node does not support.</exception>
    public static void RefuseUnsupported(GoFlags flags)
    {

        if (flags.String("raftEngine") is var engine && engine != "etcd")
            throw new RefusalException($"unsupported raft engine \"{engine}\"");
    }
}
