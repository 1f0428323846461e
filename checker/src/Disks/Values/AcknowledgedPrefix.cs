using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Determines whether a captured store must contain every write acknowledged before its capture. This holds if all
/// faults were healed, a majority's logs were captured, and the store applied every proposal in them.
/// </summary>
internal sealed class AcknowledgedPrefix(RunRecord run, DiskKeys? keys = null)
{
    private readonly NodeDuties _duties = NodeDuties.Of(run);
    private readonly Dictionary<string, ulong> _lastProposal = new(StringComparer.Ordinal);

    /// <summary>
    /// Returns the history index before which all acknowledged writes must be in the state, or null if the logs cannot
    /// establish one.
    /// </summary>
    public long? In(ReplicaState state)
    {
        if (state.IsSnapshot || !HasEnoughLogs(state.Label) || run.Timeline.FirstOrDefault(happened => happened.Kind == RunEventKind.Capture && happened.Name == state.Label) is not { } capture)
            return null;
        return state.Index >= LastProposal(state.Label)
            ? (run.History.LastOrDefault(operation => operation.Time < capture.Time)?.Index ?? -1) + 1
            : null;
    }

    private bool HasEnoughLogs(string label)
    {
        var logs = run.Disks.Where(image => image.Label == label).DistinctBy(image => image.Node).ToList();
        return logs.Count >= run.Nodes.Length - (run.Nodes.Length / 2) && logs.TrueForAll(image => _duties.IsAfterHealing(image));
    }

    /// <summary>
    /// Checks whether an entry is a control entry, such as a clock lease, which need not advance the store's applied
    /// index.
    /// </summary>
    private bool IsControl(WalEntry entry) =>
        keys is not null && OpenedEntries.TryPlain(entry, keys, out var plain) && EntryFormat.IsControl(plain);

    /// <summary>
    /// Returns the highest index of a data proposal in a capture's logs, or <c>ulong.MaxValue</c> if a log is
    /// unreadable.
    /// </summary>
    private ulong LastProposal(string label)
    {
        if (_lastProposal.TryGetValue(label, out var known))
            return known;
        var notes = new AuditNotes();
        var last = 0UL;
        foreach (var image in run.Disks.Where(image => image.Label == label))
        {
            DiskWalk.Entries(image, notes, entry =>
            {
                if (entry.Type == 0
                    && RaftPayload.TryParse(entry.Data, out var payload)
                    && payload.Framing == RaftPayload.Proposal
                    && !IsControl(entry))
                    last = Math.Max(last, entry.Index);
            });
        }

        return _lastProposal[label] = notes.Result().Findings.IsEmpty ? last : ulong.MaxValue;
    }
}
