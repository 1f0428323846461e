using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>
/// Checks two Raft rules in the WALs, since violating them rarely causes visible data loss: votes are persisted
/// (Ongaro 2014, §3.8), and a leader never commits an older term's entry by counting replicas (§3.6.2).
/// Requires the member list and enough logs.
/// </summary>
internal static class Elections
{
    /// <summary>The term of a group's bootstrap entries, which have no leader.</summary>
    private const ulong BootstrapTerm = 1;

    public static void Judge(RunRecord run, DiskKeys keys, AuditNotes notes)
    {
        var members = run.Disks.SelectMany(image => RaftPeers.Of(image)).ToHashSet(StringComparer.Ordinal);
        if (members.Count == 0)
        {
            notes.NotApplicable("elections", "no disk lists the members of the group, so votes were not checked");
            return;
        }

        var logs = run.Disks.Select(image => new TermsOfLog(image)).ToList();
        foreach (var (log, first) in logs.SelectMany(log => log.FirstEntries.Values, (log, first) => (log, first)).DistinctBy(led => led.first.Term))
        {
            if (first.Term <= BootstrapTerm)
                continue;
            if (!members.IsSubsetOf(logs.Where(other => other.Spans(first.Term)).Select(MemberOf)))
            {
                notes.NotApplicable(
                    "elections",
                    $"the logs of some members do not cover term {first.Term}, so its votes were not checked");
                continue;
            }

            notes.Count("elections");
            if (!logs.Exists(other => other.Votes.ContainsKey(first.Term)))
                Found(ReplicaKinds.VoteNotStored,
                    $"a vote was not persisted: term {first.Term} had a leader, which wrote entry {first.Index}, but "
                        + "no member's log has a vote in that term",
                    log, first.File, first.Offset);
        }

        foreach (var (log, state) in logs.SelectMany(log => log.OlderCommits, (log, state) => (log, state)).DistinctBy(commit => (commit.log.Image.Node, commit.state.Term)))
        {
            var voters = logs.Where(other => other.Votes.GetValueOrDefault(state.Term) == FullNodeId.Of(MemberOf(log))).DistinctBy(MemberOf);
            if (voters.Count() > members.Count / 2)
                Found(ReplicaKinds.OlderTermCommitted,
                    $"{log.Image.Node} led term {state.Term} and committed entry {state.Commit}, from an older term, "
                        + "before any entry of its own term",
                    log, state.File, state.Offset);
        }

        string MemberOf(TermsOfLog log) => keys.IdentityOf(log.Image).RaftId;

        void Found(string kind, string message, TermsOfLog log, string file, long offset) =>
            notes.Violation(new Finding(kind, message) { Node = log.Image.Node, Capture = log.Image.Label, File = file, Offset = offset });
    }
}
