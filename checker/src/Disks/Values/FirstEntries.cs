using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Finds the first entry of a group's logs that holds each client value. The value's acknowledgement dates only that
/// entry. Later ones merely repeat it, as the update of a document repeats all its fields.
/// </summary>
internal sealed class FirstEntries
{
    private readonly Dictionary<WrittenValue, ulong> _indexes = new(ReferenceEqualityComparer.Instance);
    private readonly ulong _firstMissing = LoggedVersions.First;

    public FirstEntries(RunRecord run, CommittedLog committed, Origins origins)
    {
        var seen = new HashSet<ulong>();
        foreach (var image in run.Disks)
        {
            // Other checkers report unreadable data.
            DiskWalk.Entries(image, new AuditNotes(), entry =>
            {
                if (committed.IsLost(entry) || !seen.Add(entry.Index))
                    return;
                foreach (var value in origins.Of(entry))
                    _indexes[value] = Math.Min(entry.Index, _indexes.GetValueOrDefault(value, ulong.MaxValue));
            });
        }

        while (seen.Contains(_firstMissing))
            _firstMissing++;
    }

    /// <summary>Checks whether no captured entry before this one holds the value.</summary>
    public bool IsFirst(WrittenValue value, ulong index) => _indexes.GetValueOrDefault(value) == index;

    /// <summary>Checks whether every entry before this one was captured, so that none can hide the value.</summary>
    public bool HasAllBefore(ulong index) => index <= _firstMissing;
}
