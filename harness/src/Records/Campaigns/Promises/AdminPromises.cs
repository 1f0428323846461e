using System.Collections.Immutable;
using static Elastickv.Jepsen.Harness.Records.Campaigns.Promises.CommonEvidence;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>The design's guarantees about admin calls, membership, metrics and key operations.</summary>
internal static class AdminPromises
{
    public static ImmutableArray<Promise> All { get; } =
    [
        new("capability-true", "§8", "A node without --encryption-enabled does not claim to be capable.")
        {
            Risk = "A misconfigured node passes the readiness check: verify each node's flags yourself.",
            Defect = "capable-without-flag",
        },
        new("mutations-need-all-flags", "§7.2", "A leader without --encryption-enabled refuses to begin a rollout.")
        {
            Risk = "A misconfigured leader can start a rollout.",
            Defect = "partial-flags-mutate",
        },
        new("bootstrap-needs-all-members", "§6.1", "No keys are created while a member has no KEK.")
        {
            Risk = "A bootstrap can halt members that have no KEK: check each one first.",
            Evidence = [Refused("incapable-member")],
            BrokenBy = ["forbidden-call-accepted: incapable-member"],
            Needs = ["incapable-member"],
            Defect = "capable-without-kek",
        },
        new("no-keys-for-colliding-members", "§5.6", "No keys are created while two members share a 16-bit node id.")
        {
            Risk = "Two members can use the same nonces: check their node ids before the bootstrap.",
            Defect = "colliding-members-unchecked",
        },
        new("cutover-needs-all-members", "§8.1",
            "Both cutovers are refused while a voter or learner is down or incapable.")
        {
            Risk = "Encryption can be enabled while a member goes on storing cleartext.",
            Limit = "It is tried with a voter that is down or has no encryption flags, and with a paused learner. A "
                + "voter with only some of the flags is just asked whether it is capable.",
            BrokenBy = ["promise-broken: capability-true"],
            Defect = "cutover-unchecked",
        },
        new("newcomers-checked", "§8.2", "An encrypted cluster admits no incapable, colliding or unreachable member.")
        {
            Risk = "A misconfigured node can join, and then halt or store cleartext.",
            Evidence = [Refused("incapable-newcomer")],
            BrokenBy = ["forbidden-call-accepted: incapable-newcomer"],
            Needs = ["incapable-newcomer"],
            Defect = "newcomer-unchecked",
        },
        new("unsafe-promotion-refused", "§8.2", "A learner cannot lead, and is promoted only once it has caught up.")
        {
            Risk = "A promotion or transfer can cost the cluster its quorum.",
            Defect = "promotion-unchecked",
        },
        new("promoted-member-votes", "§8.2", "A promoted learner votes, even before it knows of its promotion.")
        {
            Risk = "The cluster can be left without a leader although a majority is up.",
            Defect = "learner-never-votes",
        },
        new("malformed-calls-refused", "§7.2", "A key change with a missing, reserved or oversized field is refused.")
        {
            Risk = "A mistyped admin call can put invalid keys or epochs into the log.",
            Defect = "wide-epoch-truncated",
        },
        new("forged-calls-refused", "§7.2", "Keys change only at the leader, once, and not for a forged request.")
        {
            Risk = "Repeated or concurrent admin calls can halt the cluster: send one at a time.",
            Evidence = [Refused("admin-forged"), Refused("admin-misdirected"), Refused("admin-twice")],
            BrokenBy =
            [
                "forbidden-call-accepted: admin-forged", "forbidden-call-accepted: admin-random",
                "forbidden-call-accepted: admin-misdirected", "forbidden-call-accepted: admin-twice",
            ],
            Needs = ["admin-forged"],
            Defect = "epochs-trusted",
        },
        new("no-call-halts", "§7.2", "A call that replicas could not apply is refused before it reaches the log.")
        {
            Risk = "One wrong admin call can stop the whole cluster for good.",
            Defect = "halting-calls-proposed",
        },
        new("admin-answers-true", "§7.1", "Admin replies give the keys, cutovers, epochs and indexes of the log.")
        {
            Risk = "Tools that act on admin replies can make wrong, even fatal, key changes.",
            Defect = "replies-omit-old-keys",
        },
        new("operator-commands", "§7.3", "The operator's commands carry out the rollout and report it correctly.")
        {
            Risk = "A command can fail, or print values that are unsafe to pass to the next one.",
            Defect = "replies-omit-old-keys",
        },
        new("metrics-true", "§12.6", "Metrics agree with the sidecar, and count failed decryptions.")
        {
            Risk = "Monitoring cannot tell you the active keys, or that decryption fails.",
            Defect = "decrypt-failures-uncounted",
        },
        new("kek-replaceable", "§9", "After a rewrap, the new KEK opens every data key.")
        {
            Risk = "A KEK that has leaked cannot be replaced safely.",
            Evidence = [new("key-operations", "keys", "keys opened with the new KEK")],
            BrokenBy = ["rewrap-incomplete", "key-changed", "former-key-copied: old KEK"],
            Needs = ["rewrap-keys", "new-kek"],
            Defect = "rewrap-skips-old-keys",
        },
        new("rewrite-complete", "§9", "After a rewrite, every stored version is under the active key.")
        {
            Risk = "Old values stay in cleartext, or under an old key.",
            Evidence = [new("key-operations", "rows", "rows checked")],
            BrokenBy = ["rewrite-incomplete"],
            Needs = ["rewrite-values"],
            Defect = "rewrite-done-early",
        },
        new("storage-key-kept-while-needed", "§9", "A storage key is not retired while any node needs it.")
        {
            Risk = "Retiring a key can make data unreadable for good.",
            After = "retire-storage-key",
            Evidence = [Refused("admin-early")],
            BrokenBy =
            [
                "forbidden-call-accepted: admin-early", "retired-key-needed: store", "retired-key-needed: snapshot",
            ],
            Needs = ["admin-early", "rewrite-values"],
            Defect = "old-values-forgotten",
        },
        new("raft-key-kept-while-needed", "§9", "A raft key is not retired while any log needs it.")
        {
            Risk = "Retiring a key can leave a node unable to replay its log.",
            BrokenBy = ["retired-key-needed: raft-log"],
            Defect = "log-entries-forgotten",
        },
    ];
}
