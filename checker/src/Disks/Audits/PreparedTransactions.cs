using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>Finds two-phase transactions on a disk that are prepared but not yet committed or aborted.</summary>
internal static class PreparedTransactions
{
    /// <summary>Counts the pending transaction locks in the stores of all Raft groups.</summary>
    public static int CountLocks(DiskImage image) =>
        new RaftGroups(new RunRecord { History = new History([]), Disks = [image] }).All
            .Select(group => group.Run.Disks[0])
            .Select(disk => disk with
            {
                Files = disk.Files.RemoveAll(file => Places.Of(file.KnownPath) != Place.Store),
            })
            .SelectMany(disk => ReplicaStates.Of(disk, new AuditNotes()))
            .Sum(CountLocks);

    /// <summary>
    /// Counts a store's pending locks. elastickv has one row per lock; the reference node's single lock list counts as
    /// one.
    /// </summary>
    private static int CountLocks(ReplicaState store)
    {
        var locks = new PendingLocks();
        StoredRow? list = null;
        foreach (var row in store.Read().Where(row => row.Kind == RowKind.Version))
        {
            locks.Take(row);

            // The newest version of a key comes first.
            if (row.Layout?.Family == RowFamily.LockList)
                list ??= row;
        }

        var hasList = list is not null && list.Body.Length > (list.Header.IsSealed ? Envelope.Overhead : 0);
        return locks.Count + (hasList ? 1 : 0);
    }
}
