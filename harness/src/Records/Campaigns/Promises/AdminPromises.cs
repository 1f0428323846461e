using System.Collections.Immutable;
using static Elastickv.Jepsen.Harness.Records.Campaigns.Promises.CommonEvidence;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>The promises about admin calls and what operators see.</summary>
internal static class AdminPromises
{
    public static ImmutableArray<Promise> All { get; } =
    [
        new("capability-true", "§8", "A node without --encryption-enabled does not claim to be capable.")
        {
            Defect = "capable-without-flag",
        },
        new("mutations-need-all-flags", "§7.2", "A node with only some of the encryption flags refuses to change keys.")
        {
            Defect = "partial-flags-mutate",
        },
        new("bootstrap-needs-all-members", "§6.1", "No keys are created while a member has no KEK.")
        {
            Evidence = [Refused("incapable-member")],
            BrokenBy = ["forbidden-call-accepted: incapable-member"],
            Needs = ["incapable-member"],
            Defect = "capable-without-kek",
        },
        new("no-keys-for-colliding-members", "§5.6", "No keys are created while two members share a 16-bit node id.")
        {
            Defect = "colliding-members-unchecked",
        },
        new("cutover-needs-all-members", "§8.1",
            "Both cutovers are refused while a voter or learner is down or incapable.")
        {
            Defect = "cutover-unchecked",
        },
        new("newcomers-checked", "§8.2", "An encrypted cluster admits no incapable, colliding or unreachable member.")
        {
            Evidence = [Refused("incapable-newcomer")],
            BrokenBy = ["forbidden-call-accepted: incapable-newcomer"],
            Needs = ["incapable-newcomer"],
            Defect = "newcomer-unchecked",
        },
        new("unsafe-promotion-refused", "§8.2", "A learner cannot lead, and is promoted only once it has caught up.")
        {
            Defect = "promotion-unchecked",
        },
        new("promoted-member-votes", "§8.2", "A promoted learner votes, even before it knows of its promotion.")
        {
            Defect = "learner-never-votes",
        },
        new("malformed-calls-refused", "§7.2", "A call with a missing, reserved or oversized field is refused.")
        {
            Defect = "wide-epoch-truncated",
        },
        new("forged-calls-refused", "§7.2", "Keys change only at the leader, once, and not for a forged request.")
        {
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
            Defect = "halting-calls-proposed",
        },
        new("admin-answers-true", "§7.1", "Admin replies give the keys, cutovers, epochs and indexes of the log.")
        {
            Defect = "replies-omit-old-keys",
        },
        new("operator-commands", "§7.3", "The operator's commands carry out the rollout and report it correctly.")
        {
            Defect = "replies-omit-old-keys",
        },
        new("metrics-true", "§12.6", "Metrics agree with the sidecar, and count failed decryptions.")
        {
            Defect = "decrypt-failures-uncounted",
        },
        new("kek-replaceable", "§9", "After a rewrap, the new KEK opens every data key.")
        {
            Evidence = [new("key-operations", "keys", "keys opened with the new KEK")],
            BrokenBy = ["rewrap-incomplete"],
            Needs = ["rewrap-keys", "new-kek"],
            Defect = "rewrap-skips-old-keys",
        },
        new("rewrite-complete", "§9", "After a rewrite, every stored version is under the active key.")
        {
            Evidence = [new("key-operations", "rows", "rows checked")],
            BrokenBy = ["rewrite-incomplete"],
            Needs = ["rewrite-values"],
            Defect = "rewrite-done-early",
        },
        new("storage-key-kept-while-needed", "§9", "A storage key is not retired while any node needs it.")
        {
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
            BrokenBy = ["retired-key-needed: raft-log"],
            Defect = "log-entries-forgotten",
        },
    ];
}
