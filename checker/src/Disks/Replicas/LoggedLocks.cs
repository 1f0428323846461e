using System.Text;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>
/// Finds the lock and intent rows that PREPARE entries write. Only these row versions may be overwritten, because a
/// transaction can start at the very timestamp at which the previous one deleted its locks.
/// </summary>
internal sealed class LoggedLocks(RunRecord run, DiskKeys keys, CommittedLog committed)
{
    private ILookup<(string Key, ulong Start), ulong> Prepares => field ??= ReadPrepares();

    /// <summary>
    /// Checks whether a committed PREPARE with a log index in (<c>above</c>, <c>last</c>] writes this lock or intent
    /// row.
    /// </summary>
    public bool IsWrittenBetween(StoredRow row, ulong above, ulong last) =>
        !row.Header.IsTombstone
        && RowKey.Parse(row.UserKey.Span) is { Family: RowFamily.Lock or RowFamily.Intent, Rest: var key }
        && Prepares[(key, row.CommitTimestamp)].Any(index => index > above && index <= last);

    private ILookup<(string Key, ulong Start), ulong> ReadPrepares()
    {
        var found = new List<(string Key, ulong Start, ulong Index)>();
        var seen = new HashSet<ulong>();
        foreach (var image in run.Disks)
        {
            // Other checkers report what cannot be read.
            DiskWalk.Entries(image, new AuditNotes(), entry =>
            {
                if (seen.Contains(entry.Index) || !committed.IsCommitted(entry)
                    || !OpenedEntries.TryPlain(entry, keys, out var plain))
                    return;
                seen.Add(entry.Index);
                found.AddRange(
                    from request in DecodedEntry.Decode(plain.ToArray()).Requests
                    where request.Phase == DecodedRequest.Prepare
                    from row in request.Rows
                    select (Encoding.Latin1.GetString(row.UserKey.Span), request.Start, entry.Index));
            });
        }

        return found.ToLookup(one => (one.Key, one.Start), one => one.Index);
    }
}
