using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Every mechanism; of those that explain a key the strongest first.</summary>
internal static class MechanismCatalogue
{
    public const string StaleRead = "stale-read";
    public const string WriteTwice = "write-twice";
    public const string WriteLost = "write-lost";
    public const string NotAtomic = "not-atomic";
    public const string Cleartext = "cleartext";
    public const string NotLinearizable = "not-linearizable";
    public const string StartedInSpite = "started-in-spite";
    public const string ForbiddenCallAccepted = "forbidden-call-accepted";
    public const string ForeignReply = "foreign-reply";
    public const string KeysMissed = "keys-missed";
    public const string ReplicaStalled = "replica-stalled";
    public const string MembersDiffer = "members-differ";
    public const string LogNotTruncated = "log-not-truncated";
    public const string KeepsFailing = "keeps-failing";

    /// <summary>The kind of finding for a cluster on which every write keeps failing.</summary>
    public const string WritesKeepFailing = "writes-keep-failing";
    public const string Unavailable = "unavailable";

    public const string NodeRefused = "node-refused";

    /// <summary>What a stale read is where one node alone served older values; no finding says it by itself.</summary>
    public static Mechanism NodeBehind { get; } = new("node-behind", "one node served older values than the others", "a lagging node forwards the read to the leader or returns an error", MechanismScope.Key);

    public static ImmutableArray<Mechanism> All { get; } =
    [
        new(
            WriteTwice,
            "a write took effect twice",
            "a write takes effect at most once, even if its connection fails",
            MechanismScope.Key,
            "value-twice", "duplicated", "duplicate-elements", "duplicate-element"),
        new(
            "replicas-differ",
            "nodes hold different data",
            "nodes that applied the same log hold the same data",
            MechanismScope.Replicas,
            "replica-differs", "snapshot-differs", "log-differs"),
        new(
            "failed-write-applied",
            "a write took effect although it was reported as failed",
            "a write that fails with a definite error never takes effect",
            MechanismScope.Key,
            "failed-value", "G1a", "dirty-update"),
        new(
            WriteLost,
            "an acknowledged write is lost",
            "every read returns an acknowledged write until a later write replaces it",
            MechanismScope.Key,
            "lost-write", "lost-version", "lost-value", "lost"),
        new(
            "future-value",
            "a read returned a value that had not been written",
            "a read returns only values whose write has already begun",
            MechanismScope.Key,
            "future-read", "garbage-read", "unexpected"),
        new(
            StaleRead,
            "a stale read returned an older value after a newer one",
            "once a value is acknowledged or read, no later read returns an older one",
            MechanismScope.Key,
            "stale-read", "stale-value", "stale", "went-back"),
        new(
            NotAtomic,
            "transactions are not strictly serializable",
            "a transaction takes effect atomically, and after every transaction that completed before it began",
            MechanismScope.Key,
            "G0", "G1b", "G1c", "G-single-item", "G-nonadjacent-item", "G2-item", "internal", "lost-update",
            "fractured-read", "causality-violation", "long-fork", "incompatible-order", "cyclic-versions",
            "not-consistent", "wrong-total", "wrong-balance", "wrong-accounts", "negative-balance"),
        new(
            "wrong-order",
            "elements were returned in the wrong order",
            "a queue returns elements in FIFO order, and a sorted set in score order",
            MechanismScope.Key,
            "out-of-order", "wrong-order"),
        new(
            "left-out",
            "a range read omitted a member",
            "a range read of a sorted set returns every member whose score is in the range",
            MechanismScope.Key,
            "left-out"),
        new(
            "wrong-lifetime",
            "a value expired too early, or was served after its TTL",
            "a value lives as long as its TTL, within the clock skew between client and node",
            MechanismScope.Key,
            "gone-before-end", "served-after-end"),
        new(
            "delivered-twice",
            "a message was delivered to two consumers at once",
            "a received message stays hidden from other consumers until its visibility timeout expires",
            MechanismScope.Key,
            "delivered-twice"),
        new(
            NotLinearizable,
            "the history is not linearizable",
            "one order of all operations, consistent with real time, explains every reply",
            MechanismScope.Key,
            "not-linearizable",
            "out-of-bounds"),
        new(
            Cleartext,
            "values are on disk in cleartext where they must be encrypted",
            "after a cutover, no new value reaches the files that it covers in cleartext",
            MechanismScope.Itself,
            "canary-leak",
            "clear-after-cutover",
            "clear-above-cutover") { DependsOnPlace = true },
        new(
            "nonce-reused",
            "a nonce was used twice",
            "a nonce is used only once under each key",
            MechanismScope.Itself,
            "nonce-reused", "nonce-zero"),
        new(
            "retired-key",
            "the old key was still used after a rotation",
            "after a rotation, only the new key encrypts new data",
            MechanismScope.Itself,
            "rotated-key-used",
            "rotation-without-effect") { DependsOnPlace = true },
        new(
            "vote-not-stored",
            "Raft votes are not persisted",
            "a vote is on disk before it is sent, so that a node cannot vote twice in one term after a restart",
            MechanismScope.Itself,
            "vote-not-stored"),
        new(
            "older-term-committed",
            "a leader committed an entry of an older term by counting replicas",
            "an entry of an older term is committed only together with an entry of the leader's current term",
            MechanismScope.Itself,
            "older-term-committed"),
        new(
            "log-not-applied",
            "a node did not apply a committed write",
            "a node applies every committed entry, or halts",
            MechanismScope.Itself,
            "log-not-applied"),
        new(
            "row-not-logged",
            "a store holds a version that no Raft entry wrote",
            "a store holds each write of its Raft log once, and nothing else",
            MechanismScope.Itself,
            "row-not-logged"),
        new(
            "envelope-broken",
            "an envelope does not decrypt as the format specifies",
            "an envelope decrypts under its key, with its purpose, header, row and version as authenticated data",
            MechanismScope.Itself,
            "envelope-broken") { DependsOnPlace = true },
        new(
            "double-envelope",
            "values were encrypted twice",
            "a value has exactly one envelope",
            MechanismScope.Itself,
            "double-envelope"),
        new(
            "sealed-too-early",
            "data was encrypted before the cutover",
            "nothing is encrypted until the cutover has confirmed that every member can decrypt it",
            MechanismScope.Itself,
            "sealed-too-early") { DependsOnPlace = true },
        new(
            "key-purpose",
            "a key was used for the wrong purpose",
            "the store and the Raft log use separate keys",
            MechanismScope.Itself,
            "key-purpose"),
        new(
            "key-missing",
            "a node holds data under a key that its sidecar lacks",
            "a sidecar keeps a key as long as any data on its disk is encrypted under it",
            MechanismScope.Itself,
            "key-missing"),
        new(
            "key-leak",
            "an encryption key is on disk in cleartext",
            "DEKs are written to disk only wrapped, and the KEK is never written",
            MechanismScope.Itself,
            "key-leak"),
        new(
            "snapshot-header",
            "a snapshot header has the wrong raft cutover index",
            "a snapshot records the index from which the Raft log is encrypted",
            MechanismScope.Itself,
            "snapshot-header"),
        new(
            "counter-fell",
            "a node's nonce counter decreased",
            "the nonce counter only increases within an epoch",
            MechanismScope.Itself,
            "counter-fell"),
        new(
            "nonce-unregistered",
            "nonces name a writer or an epoch that was never registered",
            "a nonce consists of a registered node id, its registered epoch and a counter",
            MechanismScope.Itself,
            "nonce-unregistered"),
        new(
            "registry-missing",
            "a writer is missing from the registry",
            "a node registers its epoch under every key that it encrypts with",
            MechanismScope.Itself,
            "registry-missing"),
        new(
            "sidecar-differs",
            "nodes disagree on keys or cutovers",
            "nodes that applied the same log have the same keys, flags and cutovers",
            MechanismScope.Itself,
            "sidecar-differs"),
        new(
            "rebuilt-without-key",
            "a rebuilt sidecar lacks keys",
            "a sidecar that is rebuilt from the leader lists every key that it had before",
            MechanismScope.Itself,
            "rebuilt-without-key"),
        new(
            StartedInSpite,
            "a node started although it had to refuse",
            "a node refuses to start if its KEK, flags or sidecar do not match the data on its disk",
            MechanismScope.Itself,
            "started-in-spite",
            "hung-in-spite"),
        new(
            "changed-by-refusal",
            "a node that refused to start changed its files",
            "a node that refuses to start leaves its files unchanged",
            MechanismScope.Itself,
            "changed-by-refusal"),
        new(
            ForbiddenCallAccepted,
            "an unsafe admin call was accepted",
            "the leader rejects an admin call that a member could not apply",
            MechanismScope.Itself,
            "accepted"),
        new(
            "error-without-code",
            "an error reply has no Redis error code",
            "an error reply starts with a code that tells the client whether the write may have taken effect",
            MechanismScope.Itself,
            "bare-error"),
        new(
            "redis-incompatible",
            "a command does not behave as in Redis",
            "a supported command has the reply and the effect that it has in Redis",
            MechanismScope.Itself,
            "redis-incompatible"),
        new(
            "dynamodb-incompatible",
            "a request does not behave as in DynamoDB",
            "a supported request has the reply and the effect that it has in DynamoDB",
            MechanismScope.Itself,
            "dynamodb-incompatible"),
        new(
            "s3-incompatible",
            "a request does not behave as in S3",
            "a supported request has the reply and the effect that it has in S3",
            MechanismScope.Itself,
            "s3-incompatible"),
        new(
            "sqs-incompatible",
            "a request does not behave as in SQS",
            "a supported request has the reply and the effect that it has in SQS",
            MechanismScope.Itself,
            "sqs-incompatible"),
        new(
            ForeignReply,
            "a client got the reply to another request",
            "every reply answers the request that it is sent for",
            MechanismScope.Itself,
            ForeignReply),
        new(
            KeysMissed,
            "a new member never got the keys",
            "a member has the cluster's keys before it applies encrypted data",
            MechanismScope.Itself,
            "joined-without-keys"),
        new(
            "rewrap-incomplete",
            "a rewrap left keys under the old KEK",
            "an acknowledged rewrap covers every key",
            MechanismScope.Itself,
            "rewrap-incomplete"),
        new(
            KeepsFailing,
            "an operation keeps failing on a healthy cluster",
            "a healthy cluster serves every request that it supports, through every node",
            MechanismScope.Itself,
            KeepsFailing,
            WritesKeepFailing),
        new(
            Cause.NodeHalted,
            "a node halted permanently",
            "a node keeps applying committed entries, or resynchronizes",
            MechanismScope.Node,
            NodeLogs.HaltKind),
        new(
            NodeRefused,
            "a node refuses to start",
            "a node that was stopped or killed restarts from its own files",
            MechanismScope.Node,
            "refused-without-cause"),
        new("node-died", "a node exited unexpectedly", "a node runs until it is stopped", MechanismScope.Node, "died"),
        new(
            LogNotTruncated,
            "a Raft log is never truncated",
            "a node takes snapshots and removes the log that they cover",
            MechanismScope.Itself,
            LogNotTruncated),
        new(
            MembersDiffer,
            "nodes disagree about the members of the cluster",
            "nodes that applied the same log list the same voters and learners",
            MechanismScope.Itself,
            MembersDiffer),
        new(
            ReplicaStalled,
            "a replica makes no progress while its leader does",
            "once all faults are healed, every replica catches up with its leader",
            MechanismScope.Service,
            ReplicaStalled),
        new(
            Unavailable,
            "requests fail on a healthy cluster",
            "a cluster without faults answers every kind of request through every node",
            MechanismScope.Service,
            Unavailable),
        new(
            "not-serving",
            "the cluster is unavailable",
            "once all faults are healed and all nodes run, the cluster accepts writes again",
            MechanismScope.Service,
            "not-live",
            "not-restored",
            "not-read",
            "no-final-reads",
            "step-not-done",
            "silent-start",
            "not-at-rest",
            "not-caught-up"),
    ];

    /// <summary>The name of every mechanism that a violation can have.</summary>
    public static ImmutableSortedSet<string> Names { get; } =
        ImmutableSortedSet.CreateRange(
            StringComparer.Ordinal,
            All.Append(NodeBehind).Concat(SingleKindMechanisms.All).Select(mechanism => mechanism.Name));

    /// <summary>The mechanism that a kind of finding proves; one of its own where the catalogue has none.</summary>
    public static Mechanism Of(string kind) =>
        All.Concat(SingleKindMechanisms.All)
            .FirstOrDefault(mechanism => mechanism.Kinds.Contains(kind) || mechanism.Kinds.Contains(WithoutOrder(kind)))
        ?? new Mechanism(kind, kind.Replace('-', ' '), Expected: null, MechanismScope.Itself, kind);

    /// <summary>Whether a finding says that a sidecar lacks a change of keys.</summary>
    public static bool IsSidecarLag(Finding finding) =>
        finding.Kind is "sidecar-missing" or "sidecar-behind" or "sidecar-not-as-logged" or "sidecar-differs" or "key-missing";

    /// <summary>The name of an anomaly without the order that it takes to see it.</summary>
    private static string WithoutOrder(string kind) => kind.Replace("-realtime", "", StringComparison.Ordinal).Replace("-process", "", StringComparison.Ordinal);

    /// <summary>Where a mechanism stands among those that explain each other; less is stronger.</summary>
    public static int Rank(Mechanism mechanism) => All.IndexOf(mechanism) is >= 0 and var rank ? rank : All.Length;
}
