using System.Collections.Immutable;
using static Elastickv.Jepsen.Harness.Records.Campaigns.Promises.CommonEvidence;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

internal static class StartPromises
{
    public static ImmutableArray<Promise> All { get; } =
    [
        new("wrong-kek-refused", "§1.2", "A node refuses to start with a wrong, malformed or exposed KEK file.")
        {
            Risk = "A node can run with a KEK that is wrong, or that others can read.",
            BrokenBy = ["started-in-spite: wrong-kek"],
            Defect = "kek-unchecked",
        },
        new("kek-from-environment", "§15.2", "The KEK can come from the environment, but not from two sources.")
        {
            Risk = "A node can ignore the KEK that you gave it.",
            Defect = "second-kek-ignored",
        },
        new("wrong-kek-uri-refused", "§15.2", "A node refuses a malformed KEK URI, or one beside another KEK source.")
        {
            Risk = "A mistyped URI can select another key.",
            Defect = "kek-uri-ignored",
        },
        new("rotates-on-startup", "§9", "A node that is told to rotate on startup replaces both keys once it leads.")
        {
            Risk = "The old keys can stay in use after you asked for new ones.",
            Needs = ["rotate-on-startup"],
            Defect = "startup-rotation-skipped",
        },
        new("members-survive-restart", "§8.2", "A node that restarts from a snapshot knows every voter and learner.")
        {
            Risk = "A restarted node can forget members of the cluster.",
            Defect = "learners-forgotten",
        },
        new("key-service-fails-closed", "§15.2", "A node whose key service fails never falls back to cleartext.")
        {
            Risk = "An outage of the key service can put cleartext on disk.",
            After = "key-service-outage",
            Evidence = [Rows, Values],
            BrokenBy = ["started-in-spite: no-key-service", "cleartext"],
            Needs = ["key-service"],
            Defect = "key-service-fails-open",
        },
        new("missing-flags-refused", "§10.2", "An encrypted node refuses to start without its encryption flags.")
        {
            Risk = "A deployment that drops a flag can silently turn encryption off.",
            BrokenBy = ["started-in-spite: dropped-flags"],
            Defect = "dropped-flags-accepted",
        },
        new("invalid-sidecar-refused", "§4.2", "A node refuses to start with an invalid or foreign sidecar.")
        {
            Risk = "A node can run with wrong keys or state, and fail later.",
            BrokenBy = ["started-in-spite: forged-sidecar"],
            Defect = "future-sidecar-accepted",
        },
        new("lost-sidecar-refused", "§4.6", "A node refuses to start after losing its sidecar.")
        {
            Risk = "A node that lost its sidecar can store cleartext, skip writes or halt.",
            BrokenBy = ["started-in-spite: wiped-sidecar"],
            Defect = "lag-unchecked",
        },
        new("older-sidecar-refused", "§4.6", "A node refuses to start with a sidecar that lacks a key change.")
        {
            Risk = "A sidecar from an old backup can bring back a replaced key, or halt the node.",
            BrokenBy = ["started-in-spite: older-sidecar"],
            Defect = "lag-check-blind",
        },
        new("sidecar-rebuilt", "§9", "A lost sidecar can be rebuilt from the leader, with every key.")
        {
            Risk = "There is no safe way to repair a node that lost its sidecar: replace the node.",
            Limit = "If the build has no resync-sidecar command, the suite rebuilds the file itself, which an "
                + "operator cannot do.",
            After = "wipe-sidecar",
            Evidence = [Sidecars, LiveNodes],
            BrokenBy = ["rebuilt-without-key"],
            Defect = "resync-forgets-keys",
        },
        new("exhausted-epoch-refused", "§5.5", "A node refuses to start once its epoch under an active key is used up.")
        {
            Risk = "After 65,535 restarts under one key, a node can reuse nonces.",
            Defect = "epoch-wraps",
        },
        new("cutover-matches-snapshot", "§10.2", "A node refuses to start if its raft cutover is not its snapshot's.")
        {
            Risk = "A node with mismatched files can misread or skip log entries.",
            Defect = "snapshot-cutover-unchecked",
        },
        new("cutovers-match-log", "§10.2", "A node refuses to start if its sidecar contradicts a cutover in its log.")
        {
            Risk = "A node with a wrong sidecar can drop writes or store cleartext.",
            Defect = "logged-cutover-unchecked",
        },
        new("colliding-id-refused", "§10.2", "An encrypted node refuses to start under a peer's 16-bit node id.")
        {
            Risk = "Two nodes can use the same nonces.",
            Defect = "colliding-id-unchecked",
        },
        new("unknown-snapshot-refused", "§11.2", "A node refuses to start from a snapshot of an unknown version.")
        {
            Risk = "After a downgrade, a node can misread or discard a newer snapshot.",
            Defect = "unknown-snapshot-discarded",
        },
        new("refusal-exits-1", "§10.3", "A start that a guard refuses ends with exit code 1.")
        {
            Risk = "A supervisor can take a refused start for a clean exit or a crash.",
            Defect = "refusal-exits-zero",
        },
        new("refusal-changes-nothing", "§10.3", "A refused start leaves the sidecar unchanged.")
        {
            Risk = "Failed starts alter the sidecar, so a retry may not behave like the first attempt.",
            Evidence = [TamperedStarts],
            BrokenBy = ["changed-by-refusal"],
            Defect = "refusal-changes-epoch",
        },
    ];
}
