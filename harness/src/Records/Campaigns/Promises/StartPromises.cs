using System.Collections.Immutable;
using static Elastickv.Jepsen.Harness.Records.Campaigns.Promises.CommonEvidence;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>The promises about the start of a node.</summary>
internal static class StartPromises
{
    public static ImmutableArray<Promise> All { get; } =
    [
        new("wrong-kek-refused", "§1.2", "A node refuses to start with a wrong, malformed or exposed KEK file.")
        {
            BrokenBy = ["started-in-spite: wrong-kek"],
            Defect = "kek-unchecked",
        },
        new("kek-from-environment", "§15.2", "The KEK can come from the environment, but not from two sources.")
        {
            Defect = "second-kek-ignored",
        },
        new("wrong-kek-uri-refused", "§15.2", "A node refuses a malformed KEK URI, or one beside another KEK source.")
        {
            Defect = "kek-uri-ignored",
        },
        new("rotates-on-startup", "§9", "A node that is told to rotate on startup replaces both keys once it leads.")
        {
            Needs = ["rotate-on-startup"],
            Defect = "startup-rotation-skipped",
        },
        new("members-survive-restart", "§8.2", "A node that restarts from a snapshot knows every voter and learner.")
        {
            Defect = "learners-forgotten",
        },
        new("key-service-fails-closed", "§15.2", "A node whose key service fails never falls back to cleartext.")
        {
            After = "key-service-outage",
            Evidence = [Rows, Values],
            BrokenBy = ["started-in-spite: no-key-service", "cleartext"],
            Needs = ["key-service"],
            Defect = "key-service-fails-open",
        },
        new("missing-flags-refused", "§10.2", "An encrypted node refuses to start without its encryption flags.")
        {
            BrokenBy = ["started-in-spite: dropped-flags"],
            Defect = "dropped-flags-accepted",
        },
        new("invalid-sidecar-refused", "§4.2", "A node refuses to start with an invalid or foreign sidecar.")
        {
            BrokenBy = ["started-in-spite: forged-sidecar"],
            Defect = "future-sidecar-accepted",
        },
        new("lost-sidecar-refused", "§4.6", "A node refuses to start after losing its sidecar.")
        {
            BrokenBy = ["started-in-spite: wiped-sidecar"],
            Defect = "lag-unchecked",
        },
        new("older-sidecar-refused", "§4.6", "A node refuses to start with a sidecar that lacks a key change.")
        {
            BrokenBy = ["started-in-spite: older-sidecar"],
            Defect = "lag-check-blind",
        },
        new("sidecar-rebuilt", "§9", "A lost sidecar can be rebuilt from the leader, with every key.")
        {
            After = "wipe-sidecar",
            Evidence = [Sidecars, LiveNodes],
            BrokenBy = ["rebuilt-without-key"],
            Defect = "resync-forgets-keys",
        },
        new("exhausted-epoch-refused", "§5.5", "A node refuses to start once its epoch under an active key is used up.")
        {
            Defect = "epoch-wraps",
        },
        new("cutover-matches-snapshot", "§10.2", "A node refuses to start if its raft cutover is not its snapshot's.")
        {
            Defect = "snapshot-cutover-unchecked",
        },
        new("cutovers-match-log", "§10.2", "A node refuses to start if its sidecar contradicts a cutover in its log.")
        {
            Defect = "logged-cutover-unchecked",
        },
        new("colliding-id-refused", "§10.2", "A node refuses to start if two members share a 16-bit node id.")
        {
            Defect = "colliding-id-unchecked",
        },
        new("unknown-snapshot-refused", "§11.2", "A node refuses to start from a snapshot of an unknown version.")
        {
            Defect = "unknown-snapshot-discarded",
        },
        new("refusal-exits-1", "§10.3", "A refused start ends with exit code 1.")
        {
            Defect = "refusal-exits-zero",
        },
        new("refusal-changes-nothing", "§10.3", "A refused start leaves the sidecar unchanged.")
        {
            Evidence = [new("refusals", "tampered-starts", "starts that had to be refused")],
            BrokenBy = ["changed-by-refusal"],
            Defect = "refusal-changes-epoch",
        },
    ];
}
