using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Every mechanism; of those that explain a key the strongest first.</summary>
internal static class MechanismCatalogue
{
    public const string StaleRead = "stale-read";
    public const string WriteTwice = "write-twice";
    public const string WriteLost = "write-lost";
    public const string Cleartext = "cleartext";
    public const string NotLinearizable = "not-linearizable";
    public const string StartedInSpite = "started-in-spite";
    public const string ForbiddenCallAccepted = "forbidden-call-accepted";
    public const string KeysMissed = "keys-missed";
    public const string KeepsFailing = "keeps-failing";

    /// <summary>The kind of finding for a cluster on which every write keeps failing.</summary>
    public const string WritesKeepFailing = "writes-keep-failing";
    public const string NodeRefused = "node-refused";

    /// <summary>The kinds of violations that are mechanisms of their own, named after the kind.</summary>
    private static readonly ImmutableArray<string> PlainKinds =
    [
        "bytes-unexplained", "dequeued-twice", "duplicate-id", "envelope-compression", "envelope-flag", "envelope-short",
        "envelope-version", "epoch-behind", "epoch-fell", "foreign-value", "framing-illegal", "framing-sealed",
        "incompatible-reads", "key-reused", "key-too-early", "key-unknown", "key-unwrap", "left-behind", "nonce-too-early",
        "not-empty", "opcode-reserved", "rebadged-row", "registry-collision", "registry-epochs", "registry-lost",
        "registry-malformed", "registry-node", "registry-not-logged", "registry-stray", "row-flags", "row-illegal",
        "shared-ciphertext", "sidecar-behind", "sidecar-fell", "sidecar-illegal", "sidecar-missing", "sidecar-mode",
        "sidecar-not-as-logged", "sidecar-version", "tombstone-body", "written-twice",
    ];

    /// <summary>What a stale read is where one node alone served older values; no finding says it by itself.</summary>
    public static Mechanism NodeBehind { get; } = new("node-behind", "one node served older values than the others", "a node that is behind asks the leader, or does not answer", MechanismScope.Key);

    public static ImmutableArray<Mechanism> All { get; } =
    [
        new(WriteTwice, "a write took effect twice", "a write takes effect once, whatever happens to the connections that it travels on", MechanismScope.Key, "value-twice", "duplicated", "duplicate-elements", "duplicate-element"),
        new("replicas-differ", "nodes hold different data", "nodes that applied the same log hold the same data", MechanismScope.Replicas, "replica-differs", "snapshot-differs", "log-differs"),
        new("failed-write-applied", "a write took effect though its client was told that it had failed", "an error that says that a write did not happen is true for ever", MechanismScope.Key, "failed-value", "G1a", "dirty-update"),
        new(WriteLost, "an acknowledged write is lost", "a write that was acknowledged is read by everyone until another one replaces it", MechanismScope.Key, "lost-write", "lost-version", "lost-value", "lost"),
        new("future-value", "a value was served that nobody had written yet", "a value is there from its write on, and no other than what was written", MechanismScope.Key, "future-read", "garbage-read", "unexpected"),
        new(StaleRead, "an older value was served after a newer one", "once a client has seen a value, nobody who asks later is served an older one", MechanismScope.Key, "stale-read", "stale-value", "stale", "went-back"),
        new("not-atomic", "transactions did not take effect one after the other", "a transaction takes effect as a whole, and after those that were over when it began", MechanismScope.Key,
            "G0", "G1b", "G1c", "G-single-item", "G-nonadjacent-item", "G2-item", "internal", "lost-update", "fractured-read", "causality-violation", "long-fork", "incompatible-order", "cyclic-versions", "not-consistent", "wrong-total", "wrong-balance", "wrong-accounts", "negative-balance"),
        new("wrong-order", "what was put in first came out later", "a queue gives things back, and a sorted set lists them, in their order", MechanismScope.Key, "out-of-order", "wrong-order"),
        new("left-out", "a read of a range left out a member", "a range of a sorted set lists every member whose score is in it", MechanismScope.Key, "left-out"),
        new("wrong-lifetime", "a value was gone before its end, or served after it", "a value that is to expire lives as long as its client said, as the clocks of both allow", MechanismScope.Key, "gone-before-end", "served-after-end"),
        new("delivered-twice", "a message was given to two receivers at once", "whoever receives a message has it for himself as long as he was promised", MechanismScope.Key, "delivered-twice"),
        new(
            NotLinearizable,
            "what clients saw has no order",
            "what clients see can be explained by one order of their operations",
            MechanismScope.Key,
            "not-linearizable",
            "out-of-bounds"),
        new(
            Cleartext,
            "values stand in clear where they must be sealed",
            "from its phase on no value reaches a disk in clear",
            MechanismScope.Itself,
            "canary-leak",
            "clear-after-cutover",
            "clear-above-cutover") { DependsOnPlace = true },
        new("nonce-reused", "a nonce was used twice", "a nonce seals one value under a key, ever", MechanismScope.Itself, "nonce-reused", "nonce-zero"),
        new(
            "retired-key",
            "a key was used after its rotation",
            "after a rotation only the new key seals",
            MechanismScope.Itself,
            "rotated-key-used",
            "rotation-without-effect") { DependsOnPlace = true },
        new("vote-not-stored", "votes are not written to the log", "a vote is on disk before it is sent, or a node that restarts may elect two leaders for one term", MechanismScope.Itself, "vote-not-stored"),
        new("older-term-committed", "a leader committed an entry of an older term by counting who holds it", "entries of older terms are committed only with one of the leader's own", MechanismScope.Itself, "older-term-committed"),
        new("log-not-applied", "a node left out a write that the log commits", "a node applies every committed entry, or halts", MechanismScope.Itself, "log-not-applied"),
        new("row-not-logged", "a store holds a version that no entry of the log wrote", "a store holds what its log says, once, and nothing else", MechanismScope.Itself, "row-not-logged"),
        new(
            "envelope-broken",
            "what was sealed does not open as the format says",
            "an envelope opens under its key, bound to its purpose, header, row and version",
            MechanismScope.Itself,
            "envelope-broken") { DependsOnPlace = true },
        new("double-envelope", "values were sealed twice", "a value has one envelope", MechanismScope.Itself, "double-envelope"),
        new(
            "sealed-too-early",
            "something was sealed before its cutover",
            "nothing is sealed until every member is known to read it",
            MechanismScope.Itself,
            "sealed-too-early") { DependsOnPlace = true },
        new("key-purpose", "a key seals what it is not for", "the store and the log each have a key of their own", MechanismScope.Itself, "key-purpose"),
        new("key-missing", "a node holds data under a key that its sidecar lacks", "a sidecar keeps a key as long as anything on its disk is sealed under it", MechanismScope.Itself, "key-missing"),
        new("key-leak", "a key stands in clear on a disk", "data keys reach a disk only wrapped, and the KEK never", MechanismScope.Itself, "key-leak"),
        new("snapshot-header", "the header of a snapshot is wrong about the raft cutover", "a snapshot tells from which entry on the log is sealed", MechanismScope.Itself, "snapshot-header"),
        new("counter-fell", "the count in a node's nonces went back", "within an epoch every nonce counts higher than the one before", MechanismScope.Itself, "counter-fell"),
        new("nonce-unregistered", "nonces name a writer or an epoch that was never registered", "a nonce is made of a registered node, its epoch and a count", MechanismScope.Itself, "nonce-unregistered"),
        new("registry-missing", "a writer is missing from the registry", "every node registers its epoch under each key that it seals with", MechanismScope.Itself, "registry-missing"),
        new("sidecar-differs", "nodes disagree on keys or cutovers", "nodes that applied the same log have the same keys, flags and cutovers", MechanismScope.Itself, "sidecar-differs"),
        new("rebuilt-without-key", "a rebuilt sidecar lacks keys", "a sidecar that a node rebuilds from its leader lists every key that it had", MechanismScope.Itself, "rebuilt-without-key"),
        new(
            StartedInSpite,
            "a node started though it had to refuse",
            "a node whose sidecar lacks what its store has applied refuses to start",
            MechanismScope.Itself,
            "started-in-spite",
            "hung-in-spite"),
        new("changed-by-refusal", "a node that refused to start changed its files", "who refuses to start leaves everything as it was", MechanismScope.Itself, "changed-by-refusal"),
        new(
            ForbiddenCallAccepted,
            "an admin call was accepted that harms the cluster",
            "a leader refuses what its replicas could not apply",
            MechanismScope.Itself,
            "accepted"),
        new("error-without-code", "an error reply has no code", "an error begins with a code, by which a client knows whether a write may have happened", MechanismScope.Itself, "bare-error"),
        new(
            KeysMissed,
            "a new member never got the keys",
            "a member has the cluster's keys before it applies anything sealed",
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
            "a node halted for good",
            "a node goes on applying what the cluster commits, or resynchronises",
            MechanismScope.Node,
            NodeLogs.HaltKind),
        new(
            NodeRefused,
            "a node refuses to start",
            "a node that was stopped in good order, or killed, starts again with the files that it has",
            MechanismScope.Node,
            "refused-without-cause"),
        new("node-died", "a node ended by itself", "a node runs until it is told to end", MechanismScope.Node, "died"),
        new(
            "not-serving",
            "the cluster does not serve",
            "once every fault is over and all nodes run, the cluster takes writes again",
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
            All.Append(NodeBehind).Select(mechanism => mechanism.Name).Concat(PlainKinds));

    /// <summary>The mechanism that a kind of finding proves; one of its own where the catalogue has none.</summary>
    public static Mechanism Of(string kind) => All.FirstOrDefault(mechanism => mechanism.Kinds.Contains(kind) || mechanism.Kinds.Contains(WithoutOrder(kind))) ?? new Mechanism(kind, kind.Replace('-', ' '), Expected: null, MechanismScope.Itself, kind);

    /// <summary>The name of an anomaly without the order that it takes to see it.</summary>
    private static string WithoutOrder(string kind) => kind.Replace("-realtime", "", StringComparison.Ordinal).Replace("-process", "", StringComparison.Ordinal);

    /// <summary>Where a mechanism stands among those that explain each other; less is stronger.</summary>
    public static int Rank(Mechanism mechanism) => All.IndexOf(mechanism) is >= 0 and var rank ? rank : All.Length;
}
