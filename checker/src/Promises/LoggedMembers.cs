using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>Compares the replies to membership calls with the committed log.</summary>
internal sealed class LoggedMembers
{
    /// <summary>The enum values and protobuf field numbers of etcd's membership change entries.</summary>
    private const int ConfChange = 1, RemoveNode = 1, AddLearnerNode = 3, TypeField = 2, NodeField = 3;

    private readonly Dictionary<(int Group, ulong Index), (ulong Type, ulong Node)> _entries = [];

    public static LoggedMembers Read(RunRecord run)
    {
        var log = new LoggedMembers();
        foreach (var group in new RaftGroups(run).All)
        {
            var committed = CommittedLog.Of(group.Run);
            foreach (var image in group.Run.Disks)
            {
                DiskWalk.Entries(image, new AuditNotes(), entry =>
                {
                    if (committed.IsCommitted(entry))
                        log.Add((int)(group.Id ?? 1), entry);
                });
            }
        }

        return log;
    }

    public void Add(int group, WalEntry entry)
    {
        var (type, node) = (0UL, 0UL);
        var cursor = new ByteCursor(entry.Data.Span);
        while (entry.Type == ConfChange && cursor.TryField(out var field))
        {
            type = field.Number == TypeField ? field.Value : type;
            node = field.Number == NodeField ? field.Value : node;
        }

        _entries[(group, entry.Index)] = (type, node);
    }

    /// <summary>Returns the correct acknowledgement for each log entry that adds the learner.</summary>
    public IEnumerable<MemberChangeAcknowledged> ListAdditions(string learner) =>
        from entry in _entries
        where entry.Value == (AddLearnerNode, FullNodeId.Of(learner))
        select new MemberChangeAcknowledged(learner, IsRemoval: false, entry.Key.Index) { Group = entry.Key.Group };

    public ProbeAnswered Compare(MemberChangeAcknowledged reply)
    {
        var probe = OperatorProbes.MemberChange.Name;
        var wanted = ((ulong)(reply.IsRemoval ? RemoveNode : AddLearnerNode), FullNodeId.Of(reply.Member));
        var indexes = _entries.Where(entry => entry.Key.Group == reply.Group && entry.Value == wanted)
            .Select(entry => entry.Key.Index).ToList();
        if (indexes.Count == 0 && !_entries.ContainsKey((reply.Group, reply.Index)))
            return new(ProbeResult.Inconclusive, "the captured logs lack that entry") { Probe = probe };

        var expected = indexes.Count == 0
            ? "an error, since the log has no such change"
            : (reply with { Index = indexes.Contains(reply.Index) ? reply.Index : indexes[0] }).Describe();
        return new(ProbeResult.Accepted, reply.Describe()) { Probe = probe, Expected = expected };
    }
}
