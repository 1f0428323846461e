namespace Elastickv.Node.Configuration;

/// <summary>The flags of the real elastickv. Most are accepted and ignored.</summary>
internal static class UpstreamFlags
{
    /// <summary>The names by Go's type. One without a default after <c>=</c> has the type's zero value here.</summary>
    private static readonly (string Type, string Zero, string Names)[] All =
    [
        ("bool", "false", """
            adminAllowInsecureDevCookie adminAllowPlaintextNonLoopback adminEnabled adminInsecureNoAuth autoSplit
            autoSplitCrossGroup commitTSFence computeRedisWrites encryption-enabled encryption-rotate-on-startup
            filesystemStrictRecover keyvizEnabled keyvizHotKeysEnabled keyvizLabelsEnabled leaderBalance
            prefixCommitTSFence raftBootstrap raftJoinAsLearner readWatermarkAdvance s3PathStyleOnly=true
            snapshotOffloadAllowInsecureEndpoint snapshotOffloadAllowVersionedWithLifecycle
            snapshotOffloadForcePathStyle snapshotOffloadGCClaimsRolloutComplete snapshotOffloadGCEnabled
            splitMigrationPeerAuthEnforced storageOnly tsoEnabled tsoPhaseDEnabled tsoShadowEnabled versionCAS
            """),
        ("string", "", """
            address=localhost:50051 adminFullAccessKeys adminListen=127.0.0.1:8080 adminReadOnlyAccessKeys
            adminSessionSigningKey adminSessionSigningKeyFile adminSessionSigningKeyPrevious
            adminSessionSigningKeyPreviousFile adminTLSCertFile adminTLSKeyFile adminTokenFile autoSplitKillSwitchFile
            computeAddress computeClientCA computeClientName computeRedisPrefix computeTLSCert computeTLSKey
            dynamoAddress=localhost:8000 encryptionSidecarPath filesystemClientID filesystemMount grpcTLSCAFile
            grpcTLSCertFile grpcTLSKeyFile grpcTLSServerName healthAddress kekFile kekUri keyvizFanoutNodes
            leaderBalanceKillSwitchFile leaderBalancePinGroups metricsAddress=localhost:9090 metricsToken pprofAddress
            pprofToken raftBootstrapMembers raftBootstrapPeerConfigDir raftDataDir=data/ raftDynamoMap raftEngine=etcd
            raftGroupPeers raftGroups raftId raftJoinMembers raftRedisMap raftS3Map raftSqsMap
            redisAddress=localhost:6379 s3Address s3BlobPeerTokenFile s3CredentialsFile s3Region=us-east-1 shardRanges
            snapshotOffloadBucket snapshotOffloadEndpoint snapshotOffloadLocalDir snapshotOffloadPrefix
            snapshotOffloadProfile snapshotOffloadRegion snapshotOffloadSSEKMSKeyId
            snapshotOffloadServerSideEncryption snapshotOffloadSourceCluster snapshotOffloadSpoolDir
            splitMigrationTokenFile sqsAddress sqsCredentialsFile sqsFifoPartitionMap sqsPublicEndpoint
            sqsRegion=us-east-1 tsoModeFile
            """),
        ("int", "0", """
            autoSplitCandidateWindows autoSplitDefaultBuckets autoSplitMaxPerCycle autoSplitMaxRoutes
            backupMaxActivePins backupScanPageSize keyvizHistoryColumns=1440 keyvizHotKeysMaxKeyLen=1024
            keyvizHotKeysPerRoute=64 keyvizHotKeysQueueSize=8192 keyvizHotKeysSampleRate=16 keyvizKeyBucketsPerRoute=1
            keyvizMaxMemberRoutesPerSlot=256 keyvizMaxTrackedRoutes=10000 leaderBalanceImbalanceThreshold=2
            redisLuaMaxIdleStates=64 snapshotOffloadConcurrency snapshotOffloadGCMinGenerations tsoBatchSize=256
            """),
        ("uint", "0", """
            backupSnapshotHeadroomEntries filesystemCapacity filesystemMaxFiles filesystemRootGID
            filesystemRootMode=493 filesystemRootUID leaderBalanceMaxTargetLag=1024
            """),
        ("float", "0", """
            autoSplitReadWeight autoSplitThreshold autoSplitTopKeyAbsoluteFloor autoSplitTopKeyShare
            autoSplitWriteWeight
            """),
        ("duration", "0s", """
            autoSplitCooldown autoSplitEvalInterval autoSplitSplitTimeout backupBeginDeadline backupDefaultTTL
            backupMaxTTL filesystemLeaseReapInterval=30s filesystemPlacementScanInterval=30s keyvizFanoutTimeout=2s
            keyvizStep=1m0s leaderBalanceGlobalCooldown=10s leaderBalanceGroupCooldown=30s leaderBalanceInterval=30s
            leaderBalanceStartupGrace snapshotOffloadGCInterval snapshotOffloadGCMaxAge snapshotOffloadGCMinMarkAge
            snapshotOffloadGCPayloadGrace snapshotOffloadGCTimeout snapshotOffloadInterval snapshotOffloadJitter
            snapshotOffloadPublishTimeout tsoModeReloadInterval
            """),
        ("value", "", """
            grpcTLSPeerAuth
            """),
    ];

    public static GoFlags Create()
    {
        var described = NodeFlags.Create(extras: false);
        var flags = new GoFlags { IgnoresArguments = true };
        foreach (var (type, zero, names) in All)
        {
            foreach (var flag in names.Split(' ', '\n').Select(word => word.Split('=')))
                flags.Add(flag[0], type, flag is [_, var given] ? given : zero, Describe(flag[0]));
        }

        return flags;

        string Describe(string name) => described.UsageOf(name) ?? "accepted and ignored";
    }
}
