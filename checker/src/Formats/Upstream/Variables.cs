namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The node's environment variables that the suite sets or reads.</summary>
internal static class Variables
{
    public const string Prefix = "ELASTICKV_";

    public const string Kek = $"{Prefix}KEK_BASE64", SyncMode = $"{Prefix}FSM_SYNC_MODE";
    public const string SnapshotCount = $"{Prefix}RAFT_SNAPSHOT_COUNT";
    public const string SpoolReserve = $"{Prefix}RAFT_SNAPSHOT_SPOOL_MIN_FREE_BYTES";
    public const string ConnectionsPerPeer = $"{Prefix}REDIS_PER_PEER_CONNECTIONS";
    public const string HeavyCommandSlots = $"{Prefix}REDIS_HEAVY_COMMAND_SLOTS";
    public const string RedisDeduplication = $"{Prefix}REDIS_ONEPHASE_DEDUP";
    public const string DynamoDeduplication = $"{Prefix}DYNAMODB_ONEPHASE_DEDUP";

    // Only the reference node has these.
    public const string Profile = $"{Prefix}PROFILE", Defect = $"{Prefix}DEFECT";
    public const string ElectionTimeout = $"{Prefix}RAFT_ELECTION_MS", Heartbeat = $"{Prefix}RAFT_HEARTBEAT_MS";
    public const string CatchUpEntries = $"{Prefix}RAFT_CATCH_UP_ENTRIES", Retention = $"{Prefix}MVCC_RETENTION_MS";
    public const string GcpEndpoint = $"{Prefix}GCP_KMS_ENDPOINT", GcpToken = $"{Prefix}GCP_KMS_TOKEN";

    /// <summary>Checks whether a variable is known to hold no secret.</summary>
    public static bool IsHarmless(string name) => name is SyncMode or SnapshotCount or SpoolReserve
        or ConnectionsPerPeer or HeavyCommandSlots or RedisDeduplication or DynamoDeduplication or Profile or Defect
        or ElectionTimeout or Heartbeat or CatchUpEntries or Retention;
}
