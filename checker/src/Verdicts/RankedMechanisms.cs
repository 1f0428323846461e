namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The failure modes that can be the root cause of other findings, in order of precedence.</summary>
internal static class RankedMechanisms
{
    public static readonly Mechanism WriteTwice = new(
        MechanismCatalogue.WriteTwice,
        Harm.LosesData,
        "a write took effect twice",
        "a write takes effect at most once, even if its connection fails",
        MechanismScope.Key);

    public static readonly Mechanism ReplicasDiffer = new(
        "replicas-differ",
        Harm.LosesData,
        "nodes hold different data",
        "nodes that applied the same log hold the same data",
        MechanismScope.Replicas);

    public static readonly Mechanism FailedWriteApplied = new(
        "failed-write-applied",
        Harm.Inconsistent,
        "a write took effect although it was reported as failed",
        "a write that fails with a definite error never takes effect",
        MechanismScope.Key);

    public static readonly Mechanism WriteLost = new(
        MechanismCatalogue.WriteLost,
        Harm.LosesData,
        "an acknowledged write is lost",
        "every read returns an acknowledged write until a later write replaces it",
        MechanismScope.Key);

    public static readonly Mechanism FutureValue = new(
        "future-value",
        Harm.Inconsistent,
        "a read returned a value that had not been written",
        "a read returns only values whose write has already begun",
        MechanismScope.Key);

    public static readonly Mechanism StaleRead = new(
        MechanismCatalogue.StaleRead,
        Harm.Inconsistent,
        "a stale read returned an older value after a newer one",
        "once a value is acknowledged or read, no later read returns an older one",
        MechanismScope.Key);

    public static readonly Mechanism NotAtomic = new(
        MechanismCatalogue.NotAtomic,
        Harm.Inconsistent,
        "transactions are not strictly serializable",
        "a transaction takes effect atomically, and after every transaction that completed before it began",
        MechanismScope.Key);

    public static readonly Mechanism WrongOrder = new(
        "wrong-order",
        Harm.Inconsistent,
        "elements were returned in the wrong order",
        "a queue returns elements in FIFO order, and a sorted set in score order",
        MechanismScope.Key);

    public static readonly Mechanism LeftOut = new(
        "left-out",
        Harm.Inconsistent,
        "a range read omitted a member",
        "a range read of a sorted set returns every member whose score is in the range",
        MechanismScope.Key);

    public static readonly Mechanism WrongLifetime = new(
        "wrong-lifetime",
        Harm.Inconsistent,
        "a value expired too early, or was served after its TTL",
        "a value lives as long as its TTL, within the clock skew between client and node",
        MechanismScope.Key);

    public static readonly Mechanism DeliveredTwice = new(
        "delivered-twice",
        Harm.Inconsistent,
        "a message was delivered to two consumers at once",
        "a received message stays hidden from other consumers until its visibility timeout expires",
        MechanismScope.Key);

    public static readonly Mechanism NotLinearizable = new(
        MechanismCatalogue.NotLinearizable,
        Harm.Inconsistent,
        "the history is not linearizable",
        "one order of all operations, consistent with real time, explains every reply",
        MechanismScope.Key);

    public static readonly Mechanism Cleartext = new(
        MechanismCatalogue.Cleartext,
        Harm.ExposesData,
        "values are on disk in cleartext where they must be encrypted",
        "after a cutover, no new value reaches the files that it covers in cleartext")
    {
        DependsOnPlace = true,
    };

    public static readonly Mechanism NonceReused = new(
        "nonce-reused", Harm.ExposesData, "a nonce was used twice", "a nonce is used only once under each key");

    public static readonly Mechanism RetiredKey = new(
        "retired-key",
        Harm.ExposesData,
        "the old key was still used after a rotation",
        "after a rotation, only the new key encrypts new data")
    {
        DependsOnPlace = true,
    };

    public static readonly Mechanism VoteNotStored = new(
        "vote-not-stored",
        Harm.LosesData,
        "Raft votes are not persisted",
        "a vote is on disk before it is sent, so that a node cannot vote twice in one term after a restart");

    public static readonly Mechanism OlderTermCommitted = new(
        "older-term-committed",
        Harm.LosesData,
        "a leader committed an entry of an older term by counting replicas",
        "an entry of an older term is committed only together with an entry of the leader's current term");

    public static readonly Mechanism LogNotApplied = new(
        "log-not-applied",
        Harm.LosesData,
        "a node did not apply a committed write",
        "a node applies every committed entry, or halts");

    public static readonly Mechanism RowNotLogged = new(
        "row-not-logged",
        Harm.LosesData,
        "a store holds a version that no Raft entry wrote",
        "a store holds each write of its Raft log once, and nothing else");

    public static readonly Mechanism EnvelopeBroken = new(
        "envelope-broken",
        Harm.LosesData,
        "an envelope does not decrypt as the format specifies",
        "an envelope decrypts under its key, with its purpose, header, row and version as authenticated data")
    {
        DependsOnPlace = true,
    };

    public static readonly Mechanism DoubleEnvelope = new(
        "double-envelope", Harm.LosesData, "values were encrypted twice", "a value has exactly one envelope");

    public static readonly Mechanism SealedTooEarly = new(
        "sealed-too-early",
        Harm.LosesData,
        "data was encrypted before the cutover",
        "nothing is encrypted until the cutover has confirmed that every member can decrypt it")
    {
        DependsOnPlace = true,
    };

    public static readonly Mechanism KeyPurpose = new(
        "key-purpose",
        Harm.ExposesData,
        "a key was used for the wrong purpose",
        "the store and the Raft log use separate keys");

    public static readonly Mechanism KeyMissing = new(
        "key-missing",
        Harm.LosesData,
        "a node holds data under a key that its sidecar lacks",
        "a sidecar keeps a key as long as any data on its disk is encrypted under it");

    public static readonly Mechanism KeyLeak = new(
        "key-leak",
        Harm.ExposesData,
        "an encryption key is on disk in cleartext",
        "DEKs are written to disk only wrapped, and the KEK is never written");

    public static readonly Mechanism SnapshotHeader = new(
        "snapshot-header",
        Harm.LosesData,
        "a snapshot has the wrong index, checksum or raft cutover",
        "a snapshot matches its name and token, and records the index from which the Raft log is encrypted");

    public static readonly Mechanism CounterFell = new(
        "counter-fell",
        Harm.ExposesData,
        "a node's nonce counter decreased",
        "the nonce counter only increases within an epoch");

    public static readonly Mechanism NonceUnregistered = new(
        "nonce-unregistered",
        Harm.ExposesData,
        "nonces name a writer or an epoch that was never registered",
        "a nonce consists of a registered node id, its registered epoch and a counter");

    public static readonly Mechanism RegistryMissing = new(
        "registry-missing",
        Harm.StopsNodes,
        "a writer is missing from the registry",
        "a node registers its epoch under every key that it encrypts with");

    public static readonly Mechanism SidecarDiffers = new(
        "sidecar-differs",
        Harm.LosesData,
        "nodes disagree on keys or cutovers",
        "nodes that applied the same log have the same keys, flags and cutovers");

    public static readonly Mechanism RebuiltWithoutKey = new(
        "rebuilt-without-key",
        Harm.LosesData,
        "a rebuilt sidecar lacks keys",
        "a sidecar that is rebuilt from the leader lists every key that it had before");

    public static readonly Mechanism StartedInSpite = new(
        MechanismCatalogue.StartedInSpite,
        Harm.ExposesData,
        "a node started although it had to refuse",
        "a node refuses to start if its KEK, flags or sidecar do not match the data on its disk")
    {
        Disruption = Disruption.Outage,
    };

    public static readonly Mechanism ChangedByRefusal = new(
        "changed-by-refusal",
        Harm.Minor,
        "a node that refused to start changed its files",
        "a node that refuses to start leaves its files unchanged");

    public static readonly Mechanism ForbiddenCallAccepted = new(
        MechanismCatalogue.ForbiddenCallAccepted,
        Harm.StopsNodes,
        "an unsafe admin call was accepted",
        "the leader rejects an admin call that a member could not apply");

    public static readonly Mechanism ErrorWithoutCode = new(
        "error-without-code",
        Harm.Minor,
        "an error reply has no Redis error code",
        "an error reply starts with a code that tells the client whether the write may have taken effect");

    public static readonly Mechanism RedisIncompatible = new(
        "redis-incompatible",
        Harm.WrongAnswer,
        "a command does not behave as in Redis",
        "a supported command has the reply and the effect that it has in Redis");

    public static readonly Mechanism DynamodbIncompatible = new(
        "dynamodb-incompatible",
        Harm.WrongAnswer,
        "a request does not behave as in DynamoDB",
        "a supported request has the reply and the effect that it has in DynamoDB");

    public static readonly Mechanism S3Incompatible = new(
        "s3-incompatible",
        Harm.WrongAnswer,
        "a request does not behave as in S3",
        "a supported request has the reply and the effect that it has in S3");

    public static readonly Mechanism SqsIncompatible = new(
        "sqs-incompatible",
        Harm.WrongAnswer,
        "a request does not behave as in SQS",
        "a supported request has the reply and the effect that it has in SQS");

    public static readonly Mechanism ForeignReply = new(
        MechanismCatalogue.ForeignReply,
        Harm.ExposesData,
        "a client got the reply to another request",
        "every reply answers the request that it is sent for");

    public static readonly Mechanism KeysMissed = new(
        MechanismCatalogue.KeysMissed,
        Harm.ExposesData,
        "a new member never got the keys",
        "a member has the cluster's keys before it applies encrypted data")
    {
        Disruption = Disruption.Outage,
    };

    public static readonly Mechanism RewrapIncomplete = new(
        "rewrap-incomplete",
        Harm.LosesData,
        "a rewrap left keys under the old KEK",
        "an acknowledged rewrap covers every key");

    public static readonly Mechanism KeepsFailing = new(
        MechanismCatalogue.KeepsFailing,
        Harm.StopsNodes,
        "an operation keeps failing on a healthy cluster",
        "a healthy cluster serves every request that it supports, through every node")
    {
        Disruption = Disruption.FailedRequests,
    };

    public static readonly Mechanism NodeHalted = new(
        Cause.NodeHalted,
        Harm.StopsNodes,
        "a node halted permanently",
        "a node keeps applying committed entries, or resynchronizes",
        MechanismScope.Node)
    {
        Disruption = Disruption.Outage,
    };

    public static readonly Mechanism NodeRefused = new(
        MechanismCatalogue.NodeRefused,
        Harm.StopsNodes,
        "a node refuses to start",
        "a node that was stopped or killed restarts from its own files",
        MechanismScope.Node)
    {
        Disruption = Disruption.Stop,
    };

    public static readonly Mechanism NodeDied = new(
        "node-died",
        Harm.StopsNodes,
        "a node exited unexpectedly",
        "a node runs until it is stopped",
        MechanismScope.Node)
    {
        Disruption = Disruption.Stop,
    };

    public static readonly Mechanism LogNotTruncated = new(
        MechanismCatalogue.LogNotTruncated,
        Harm.StopsNodes,
        "a Raft log is never truncated",
        "a node takes snapshots and removes the log that they cover");

    public static readonly Mechanism MembersDiffer = new(
        MechanismCatalogue.MembersDiffer,
        Harm.LosesData,
        "nodes disagree about the members of the cluster",
        "nodes that applied the same log list the same voters and learners");

    public static readonly Mechanism ReplicaStalled = new(
        MechanismCatalogue.ReplicaStalled,
        Harm.StopsNodes,
        "a replica makes no progress while its leader does",
        "once all faults are healed, every replica catches up with its leader",
        MechanismScope.Service)
    {
        Disruption = Disruption.Outage,
    };

    public static readonly Mechanism Unavailable = new(
        MechanismCatalogue.Unavailable,
        Harm.StopsNodes,
        "requests fail on a healthy cluster",
        "a cluster without faults answers every kind of request through every node",
        MechanismScope.Service)
    {
        Disruption = Disruption.FailedRequests,
    };

    public static readonly Mechanism NotServing = new(
        "not-serving",
        Harm.StopsNodes,
        "the cluster is unavailable",
        "once all faults are healed and all nodes run, the cluster accepts writes again",
        MechanismScope.Service)
    {
        Disruption = Disruption.Outage,
    };
}
