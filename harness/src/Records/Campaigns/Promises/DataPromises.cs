using System.Collections.Immutable;
using static Elastickv.Jepsen.Harness.Records.Campaigns.Promises.CommonEvidence;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>The design's guarantees about data on disk and client-visible consistency.</summary>
internal static class DataPromises
{
    public static ImmutableArray<Promise> All { get; } =
    [
        new("store-encrypted", "§2.6", "After the storage cutover, no new value is readable in a store or snapshot.")
        {
            Risk = "A stolen disk or backup can reveal values written after encryption was enabled.",
            Evidence = [Rows, Values],
            BrokenBy = ["cleartext: store", "cleartext: snapshots"],
            Defect = "storage-envelope-skipped",
        },
        new("log-encrypted", "§3.4", "After the raft cutover, no new entry is readable in a Raft log.")
        {
            Risk = "A stolen disk can reveal recent writes in its Raft log.",
            Limit = "It covers one Raft group only. With several, values stay readable in the Raft logs.",
            Evidence = [Entries, Values],
            BrokenBy = ["cleartext: raft-log", "entry-corrupt"],
            Needs = ["raft-envelope"],
            Defect = "forwarded-writes-clear",
        },
        new("no-other-copies", "§2.8", "Encrypted values do not leak into a node's output or its other files.")
        {
            Risk = "Anyone who can read a node's logs or folders may see values.",
            Evidence = [Rows, Values],
            BrokenBy = ["cleartext: node-log", "cleartext: other-files"],
            Defect = "values-in-log",
        },
        new("keys-never-stored", "§1.1", "Neither the KEK nor an unwrapped data key is in a node's data or output.")
        {
            Risk = "A stolen disk or log can hold the key to all data.",
            Evidence = [new("canary-scan", "secrets", "keys searched for")],
            BrokenBy = ["key-leak"],
            Defect = "keys-in-log",
        },
        new("nothing-before-cutover", "§8", "Nothing is encrypted before its cutover.")
        {
            Risk = "Nodes that are not ready, or a rolled-back build, can meet data that they cannot read.",
            Evidence = [new("envelopes", "clear-rows", "earlier rows in cleartext"), Rows, Entries],
            BrokenBy = ["sealed-too-early", "nonce-too-early", "key-too-early"],
            Defect = "sealed-before-cutover",
        },
        new("envelopes-authenticated", "§2.4", "Every envelope decrypts, and is bound to its row or purpose.")
        {
            Risk = "Stored data can be unreadable, or be moved without detection.",
            Evidence = [Rows, Entries],
            BrokenBy =
            [
                "envelope-broken", "double-envelope", "key-purpose", "envelope-flag", "envelope-short",
                "envelope-version", "rebadged-row", "row-flags", "row-illegal", "tombstone-body", "framing-illegal",
                "framing-sealed", "decryption-failed",
            ],
            Defect = "row-key-unbound",
        },
        new("nonces-unique", "§2.5", "No two envelopes on the nodes' disks have the same key and nonce.")
        {
            Risk = "Nonces can be reused, which lets someone with the disks recover or forge values.",
            Evidence = [new("nonces", "nonces", "nonces compared")],
            BrokenBy = ["nonce-reused", "counter-fell", "shared-ciphertext", "key-reused"],
            Defect = "nonce-count-restarts",
        },
        new("writers-registered", "§5.6", "Every node that encrypts is in the writer registry, with its epoch.")
        {
            Risk = "The registry cannot prevent nonce reuse, and a node may refuse its next start.",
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
            Risk = "A key that you replaced, perhaps because it leaked, can still encrypt new data.",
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
            Risk = "A node can halt, store cleartext or be unable to read its data.",
            Evidence = [Sidecars],
            BrokenBy =
            [
                "sidecar-differs", "sidecar-not-as-logged", "sidecar-missing", "sidecar-behind", "sidecar-fell",
                "sidecar-illegal", "key-missing", "key-unknown", "key-unwrap", "keys-missed",
            ],
            IsHelpedByRepair = true,
            Defect = "rotation-not-replicated",
        },
        new("sidecar-private", "§4.3", "Only its owner can read a sidecar.")
        {
            Risk = "Other users of the machine can copy the wrapped keys.",
            Evidence = [Sidecars],
            BrokenBy = ["sidecar-mode"],
            IsHelpedByRepair = true,
            Defect = "shared-sidecar-accepted",
        },
        new("snapshots-record-cutover", "§11.2", "A snapshot records the raft cutover.")
        {
            Risk = "A node that starts from the snapshot can misread or skip encrypted entries.",
            After = "enable-raft-envelope",
            Evidence = [new("envelopes", "snapshot-headers", "snapshot headers checked")],
            BrokenBy = ["snapshot-header"],
            Defect = "snapshot-cutover-missing",
        },
        new("replicas-agree", "§2.1", "All replicas hold the same data once it is decrypted.")
        {
            Risk = "A change of leader can change or lose what clients read.",
            Evidence = [new("replicas", "rows-compared", "rows compared")],
            BrokenBy = ["replicas-differ", "log-not-applied", "row-not-logged"],
            Defect = "write-skipped",
        },
        new("linearizable", "§13.2", "No acknowledged write is lost or repeated, and no read is stale.")
        {
            Risk = "Clients can lose acknowledged writes or read old values.",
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
            Risk = "A transaction can apply in part, or overwrite a concurrent one.",
            Evidence = [new("list-append", "transactions", "transactions checked")],
            BrokenBy = ["not-atomic"],
            Defect = "exec-torn-apart",
        },
        new("writes-resume", "§3.5", "Writes resume after a raft cutover that was interrupted.")
        {
            Risk = "An interrupted cutover can block writes until a node is restarted.",
            After = "admin-cut-short",
            Evidence = [LiveNodes],
            BrokenBy = ["not-serving", "keeps-failing"],
            Defect = "barrier-left-shut",
        },
        new("survives-crash", "§10.1", "A node that was killed starts again from its encrypted disk.")
        {
            Risk = "After a crash, a node can stay down until you repair or replace it.",
            After = "kill",
            Evidence = [Starts, LiveNodes],
            BrokenBy = ["node-down"],
            Needs = ["restarts"],
            IsHelpedByRepair = true,
            Defect = "rotation-forgets-epoch",
        },
        new("survives-power-loss", "§4.3", "Acknowledged writes and key changes survive a power loss.")
        {
            Risk = "A power loss can lose data, or leave nodes unable to start.",
            After = "power-loss",
            Evidence = [Starts, Writes],
            BrokenBy = ["node-down", "write-lost", "sidecar-fell"],
            Needs = ["restarts"],
            IsHelpedByRepair = true,
            Defect = "sidecar-unsynced",
        },
        new("snapshot-brings-keys", "§3.6", "A follower that catches up by snapshot gets the keys that it missed.")
        {
            Risk = "A follower that lags during a key change can halt or silently diverge.",
            After = "snapshot-lag",
            Evidence = [new("coverage", "snapshot-installed", "snapshots installed"), Sidecars],
            BrokenBy = ["node-down", "sidecar-differs", "sidecar-not-as-logged", "sidecar-missing", "key-missing"],
            IsHelpedByRepair = true,
            Needs = ["snapshot-installs"],
            Defect = "snapshot-keys-ignored",
        },
        new("damage-never-served", "§2.7", "Damaged ciphertext gives an error, never a wrong value or nil.")
        {
            Risk = "Disk corruption can reach clients as wrong or missing values.",
            After = "corrupt",
            Evidence = [new("linearizable", "reads", "reads checked")],
            BrokenBy = ["not-linearizable", "stale-read", "write-lost", "future-value"],
            Defect = "unopened-read-as-empty",
        },
        new("edited-rows-refused", "§2.7", "A row that was moved, swapped or relabelled on disk cannot be read.")
        {
            Risk = "Someone who can write to a disk can change what clients read.",
            Limit = "It covers one edit at a time. Nothing detects a planted cleartext row, a removed newest "
                + "version, or a row that is relabelled as cleartext and also moved or damaged.",
            Defect = "cleared-state-served",
        },
        new("compression-lossless", "§15.1", "A value that is compressed before encryption reads back unchanged.")
        {
            Risk = "Compressed values can come back changed.",
            Evidence = [new("envelopes", "compressed-rows", "compressed rows decrypted")],
            BrokenBy = ["envelope-compression"],
            Defect = "compressed-value-cut",
        },
        new("write-budget", "§2.5", "A key is not used beyond its budget of writes.")
        {
            Risk = "Nothing stops a key from being overused: rotate keys on a schedule.",
            Defect = "write-budget-ignored",
        },
    ];
}
