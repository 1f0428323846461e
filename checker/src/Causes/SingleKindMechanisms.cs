using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>The mechanisms that are named after one kind of finding and explain no other.</summary>
internal static class SingleKindMechanisms
{
    private const string Released = "an idle node holds no more after a cycle of work than after the one before";

    public static ImmutableArray<Mechanism> All { get; } =
    [
        Create(
            "bytes-unexplained",
            "a data folder holds bytes that belong to no known format",
            "every byte in a data folder belongs to a known file format"),
        Create("memory-leak", "a node leaks memory", Released),
        Create("goroutine-leak", "a node leaks goroutines or tasks", Released),
        Create("descriptor-leak", "a node leaks file descriptors", Released),
        Create("thread-leak", "a node leaks threads", Released),
        Create("writes-stalled", "a rollout step stalls writes", "a step holds back writes for about one commit"),
        Create(
            "live-value-collected",
            "the collector of old versions removed a live value",
            "the newest version of a key is kept, however old it is"),
        Create(
            "deletion-collected",
            "the collector of old versions brought a deleted value back",
            "a deletion is kept for as long as a value that it hides"),
        Create(
            "needs-one-leader",
            "clients are served only while one node leads every Raft group",
            "any node may lead any group"),
        Create(
            "key-part-readable",
            "user data is readable in row keys",
            "no user data is in cleartext on a disk"),
        Create(
            "key-guessable",
            "a data key is not random",
            "a data key is 32 bytes from a cryptographic random source"),
        Create(
            LoggedPanics.RecoveredKind,
            "a node panicked and kept running",
            "no request or background task panics"),
        Create(
            "dequeued-twice",
            "an element was dequeued twice",
            "an element that was enqueued once is dequeued at most once"),
        Create(
            "committed-without-quorum",
            "a leader committed entries that no majority of the voters holds",
            "only voters count towards a quorum"),
        Create(
            "removed-member-leads",
            "a leader keeps leading after its removal",
            "a leader steps down once it has applied its own removal"),
        Create(
            "rewrite-incomplete",
            "a finished rewrite left rows behind",
            "after a rewrite, every version in every group is encrypted under the active key"),
        Create(
            "retired-key-needed",
            "a key was retired while a node still needs it",
            "a key is retired only once no store, newest snapshot or later log entry is encrypted under it"),
        Create("promise-broken", "a promise of the design was broken", "a node keeps each promise in docs/promises.md"),
        Create(
            "wrong-refusal",
            "a refusal has the wrong reason, so its guard may be missing",
            "each guard refuses with its own reason"),
        Create("retired-key-kept", "a node keeps a retired key", "a retirement removes the key from every sidecar"),
        Create(
            "step-refused",
            "a healthy cluster keeps refusing a legal step",
            "a healthy cluster carries out every legal key operation"),
        Create("data-race", "goroutines race on shared memory", "accesses to shared memory are synchronized"),
        Create("duplicate-id", "two requests were given the same id", "every generated id is unique"),
        Create(
            "envelope-compression",
            "an envelope is marked as compressed, but is not",
            "the compression flag describes the plaintext"),
        Create(
            "envelope-flag",
            "an envelope has an invalid flag byte",
            "an envelope sets only the flags that its version defines"),
        Create("envelope-short", "an envelope is truncated", "an envelope holds a header, a nonce and a tag"),
        Create(
            "envelope-version",
            "an envelope has the wrong version byte",
            "an envelope carries the version of the format that it uses"),
        Create(
            "epoch-behind",
            "a sidecar's epoch is below the registered one",
            "a node's epoch is never below its registered epoch"),
        Create(
            Signatures.CorruptEntry,
            "the Raft log holds a corrupt entry that no node proposed",
            "a torn or damaged record is discarded or refused, and never replicated as an entry"),
        Create("epoch-fell", "a writer's registered epoch decreased", "a writer's registered epoch never decreases"),
        Create(
            "foreign-value",
            "a row holds a value that no client wrote to its key",
            "a row holds only values that were written to its key"),
        Create(
            "framing-illegal",
            "a Raft entry has an invalid framing header",
            "every Raft entry starts with a valid framing header"),
        Create(
            "framing-sealed",
            "a Raft entry's framing header is encrypted",
            "only the payload of a Raft entry is encrypted"),
        Create(
            "incompatible-reads",
            "two reads contradict each other",
            "of two reads of data that only grows, one includes the other"),
        Create("key-reused", "two key ids have the same key material", "every DEK is generated afresh"),
        Create(
            "key-too-early",
            "a key was used before its rotation was committed",
            "a key encrypts only what follows its Raft entry"),
        Create(
            "key-unknown",
            "data is encrypted under a key that no sidecar lists",
            "every envelope names a key that the sidecars list"),
        Create(
            "key-unwrap",
            "a DEK in a sidecar does not unwrap under the KEK",
            "the KEK unwraps every DEK in every sidecar"),
        Create(
            "left-behind",
            "cleartext remains in unused parts of a file",
            "rewritten data leaves no cleartext behind"),
        Create(
            "nonce-too-early",
            "a node encrypted before it had registered its epoch",
            "a node registers its epoch before it uses it"),
        Create(
            "not-empty",
            "a queue that held an element was reported empty",
            "a dequeue returns an element if the queue has one"),
        Create(
            "opcode-reserved",
            "a Raft entry has a reserved or invalid opcode",
            "every Raft entry has a defined opcode"),
        Create(
            "rebadged-row",
            "a row is marked as cleartext, but holds an envelope",
            "a row's header says whether its value is encrypted"),
        Create(
            "registry-collision",
            "two nodes share a node id in their nonces",
            "the writer registry gives each short node id to one node"),
        Create(
            "registry-epochs",
            "a registry row's last epoch is below its first",
            "a writer's last epoch is at least its first"),
        Create("registry-lost", "the writer registry lost a row", "a registration is kept until its key is retired"),
        Create(
            "registry-malformed",
            "a row of the writer registry is malformed",
            "every registry row has the specified format"),
        Create(
            "registry-node",
            "a registry row's short and full node ids disagree",
            "a short node id is the low 16 bits of the full id"),
        Create(
            "registry-not-logged",
            "the writer registry has a row that no Raft entry wrote",
            "writers register only through the Raft log"),
        Create(
            "registry-stray",
            "the writer registry names a key that no sidecar lists",
            "writers register only under keys that exist"),
        Create(
            "row-flags",
            "a row has wrong header flags",
            "a row's flags are valid and say whether its value is encrypted"),
        Create(
            "row-illegal",
            "a store holds a row with an invalid key",
            "every row is a version of a key, or known metadata"),
        Create(
            "shared-ciphertext",
            "a node stores ciphertext with another node's nonces",
            "a node encrypts the rows that it applies itself"),
        Create(
            "sidecar-behind",
            "a sidecar lacks a committed rollout step",
            "every sidecar records each committed rollout step"),
        Create(
            "sidecar-fell",
            "a sidecar went back to an earlier state",
            "a sidecar's epochs, indexes and cutovers never go back"),
        Create(
            "sidecar-illegal",
            "a sidecar is unreadable or inconsistent",
            "a sidecar is always a complete and consistent file"),
        Create(
            "sidecar-missing",
            "a node has no sidecar after the bootstrap",
            "every member has a sidecar once the keys are bootstrapped"),
        Create("sidecar-mode", "a sidecar has the wrong file mode", "a sidecar has mode 600"),
        Create(
            "sidecar-not-as-logged",
            "a sidecar disagrees with the Raft log",
            "a sidecar records the keys and cutovers in its Raft log"),
        Create(
            "sidecar-version",
            "a sidecar has an unknown format version",
            "a sidecar has a version that the suite can read"),
        Create("tombstone-body", "a tombstone has a body", "a tombstone carries no value"),
        Create(
            "written-twice",
            "the history writes the same value twice",
            "every write has a unique value, so that reads can be traced"),
    ];

    private static Mechanism Create(string kind, string what, string expected) =>
        new(kind, what, expected, MechanismScope.Itself, kind);
}
