using System.Collections.Immutable;
using static Elastickv.Jepsen.Harness.Records.Campaigns.Promises.CommonEvidence;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>The promises about the data on disks, and what clients see of it.</summary>
internal static class DataPromises
{
    public static ImmutableArray<Promise> All { get; } =
    [
        new("store-encrypted", "§2.6", "After the storage cutover, no new value is readable in a store or snapshot.")
        {
            Evidence = [Rows, Values],
            BrokenBy = ["cleartext: store", "cleartext: snapshots"],
            Defect = "storage-envelope-skipped",
        },
        new("log-encrypted", "§3.4", "After the raft cutover, no new entry is readable in a Raft log.")
        {
            Evidence = [Entries, Values],
            BrokenBy = ["cleartext: raft-log", "entry-corrupt"],
            Defect = "forwarded-writes-clear",
        },
        new("no-other-copies", "§2.8", "Encrypted values do not leak into a node's output or other files.")
        {
            Evidence = [Rows, Values],
            BrokenBy = ["cleartext: node-log", "cleartext: other-files"],
            Defect = "values-in-log",
        },
        new("keys-never-stored", "§1.1", "Neither the KEK nor an unwrapped data key reaches a disk or a log.")
        {
            Evidence = [new("canary-scan", "secrets", "keys searched for")],
            BrokenBy = ["key-leak"],
            Defect = "keys-in-log",
        },
        new("nothing-before-cutover", "§8", "Nothing is encrypted before its cutover.")
        {
            Evidence = [new("envelopes", "clear-rows", "earlier rows in cleartext"), Rows, Entries],
            BrokenBy = ["sealed-too-early", "nonce-too-early", "key-too-early"],
            Defect = "sealed-before-cutover",
        },
        new("envelopes-authenticated", "§2.4", "Every envelope decrypts, and is bound to its row or purpose.")
        {
            Evidence = [Rows, Entries],
            BrokenBy =
            [
                "envelope-broken", "double-envelope", "key-purpose", "envelope-flag", "envelope-short",
                "envelope-version", "rebadged-row", "row-flags", "row-illegal", "tombstone-body", "framing-illegal",
                "framing-sealed",
            ],
            Defect = "row-key-unbound",
        },
        new("nonces-unique", "§2.5", "No nonce is used twice under one key.")
        {
            Evidence = [new("nonces", "nonces", "nonces compared")],
            BrokenBy = ["nonce-reused", "counter-fell", "shared-ciphertext", "key-reused"],
            Defect = "nonce-count-restarts",
        },
        new("writers-registered", "§5.6", "Every node that encrypts is in the writer registry, with its epoch.")
        {
            Evidence = [new("writer-registry", "registry-rows", "registry rows checked")],
            BrokenBy =
            [
                "nonce-unregistered", "registry-missing", "registry-lost", "registry-epochs", "registry-collision",
                "registry-malformed", "registry-node", "registry-not-logged", "registry-stray", "epoch-behind",
                "epoch-fell",
            ],
            Defect = "writer-unregistered",
        },
        new("rotation-takes-effect", "§6.2", "After a rotation, only the new key encrypts.")
        {
            Evidence =
            [
                new("envelopes", "opened-rows-key-3", "rows under the second storage key"),
                new("envelopes", "opened-entries-key-4", "entries under the second raft key"),
            ],
            BrokenBy = ["retired-key"],
            Defect = "storage-key-kept",
        },
        new("sidecars-agree", "§4.5", "Every node has all keys and cutovers of the log, former keys included.")
        {
            Evidence = [Sidecars],
            BrokenBy =
            [
                "sidecar-differs", "sidecar-not-as-logged", "sidecar-missing", "sidecar-behind", "sidecar-fell",
                "sidecar-illegal", "key-missing", "key-unknown", "key-unwrap", "keys-missed",
            ],
            Defect = "rotation-not-replicated",
        },
        new("sidecar-private", "§4.3", "Only its owner can read a sidecar.")
        {
            Evidence = [Sidecars],
            BrokenBy = ["sidecar-mode"],
            Defect = "shared-sidecar-accepted",
        },
        new("snapshots-record-cutover", "§11.2", "A snapshot records the raft cutover.")
        {
            After = "enable-raft-envelope",
            Evidence = [new("envelopes", "snapshot-headers", "snapshot headers checked")],
            BrokenBy = ["snapshot-header"],
            Defect = "snapshot-cutover-missing",
        },
        new("replicas-agree", "§2.1", "All replicas hold the same data once it is decrypted.")
        {
            Evidence = [new("replicas", "rows-compared", "rows compared")],
            BrokenBy = ["replicas-differ", "log-not-applied", "row-not-logged"],
            Defect = "write-skipped",
        },
        new("linearizable", "§13.2", "No acknowledged write is lost or repeated, and no read is stale.")
        {
            Evidence = [new("linearizable", "operations", "operations checked"), Writes],
            BrokenBy =
            [
                "not-linearizable", "stale-read", "write-lost", "write-twice", "failed-write-applied",
                "future-value",
            ],
            Defect = "committed-write-refused",
        },
        new("transactions-atomic", "§13.3", "Transactions and scripts stay strictly serializable.")
        {
            Evidence = [new("list-append", "transactions", "transactions checked")],
            BrokenBy = ["not-atomic"],
            Defect = "exec-torn-apart",
        },
        new("writes-resume", "§3.5", "Writes resume after a raft cutover that was interrupted.")
        {
            After = "admin-cut-short",
            Evidence = [LiveNodes],
            BrokenBy = ["not-serving", "keeps-failing"],
            Defect = "barrier-left-shut",
        },
        new("survives-crash", "§10.1", "A node that was killed starts again from its encrypted disk.")
        {
            After = "kill",
            Evidence = [Starts, LiveNodes],
            BrokenBy = ["node-down"],
            Defect = "rotation-forgets-epoch",
        },
        new("survives-power-loss", "§4.3", "Acknowledged writes and key changes survive a power loss.")
        {
            After = "power-loss",
            Evidence = [Starts, Writes],
            BrokenBy = ["node-down", "write-lost", "sidecar-fell"],
            Defect = "sidecar-unsynced",
        },
        new("snapshot-brings-keys", "§3.6", "A follower that catches up by snapshot gets the keys that it missed.")
        {
            After = "snapshot-lag",
            Evidence = [new("coverage", "snapshot-installed", "snapshots installed"), Sidecars],
            BrokenBy = ["node-down", "sidecar-differs", "sidecar-not-as-logged", "sidecar-missing", "key-missing"],
            Defect = "snapshot-keys-ignored",
        },
        new("damage-never-served", "§2.7", "A damaged value gives an error, never a wrong value or nil.")
        {
            After = "corrupt",
            Evidence = [new("linearizable", "reads", "reads checked")],
            BrokenBy = ["not-linearizable", "stale-read", "write-lost", "future-value"],
            Defect = "unopened-read-as-empty",
        },
        new("edited-rows-refused", "§2.7", "A row that was moved, swapped or relabelled on disk cannot be read.")
        {
            Defect = "cleared-state-served",
        },
        new("compression-lossless", "§15.1", "A value that is compressed before encryption reads back unchanged.")
        {
            Evidence = [new("envelopes", "compressed-rows", "compressed rows decrypted")],
            BrokenBy = ["envelope-compression"],
            Defect = "compressed-value-cut",
        },
        new("write-budget", "§2.5", "A key is not used beyond its budget of writes.")
        {
            Defect = "write-budget-ignored",
        },
    ];
}
