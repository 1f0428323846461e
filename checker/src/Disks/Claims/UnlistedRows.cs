using System.Text;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>Reports rows whose key prefix is missing from the format inventory as inconclusive.</summary>
internal static class UnlistedRows
{
    public static string FindPrefix(StoredRow row) => RowSample.FindPrefix(Encoding.Latin1.GetString(row.UserKey.Span));

    /// <summary>
    /// Reports a missing or differing row if its prefix is unlisted, suggesting an inventory entry that requires
    /// replication.
    /// </summary>
    public static bool TryReportDifference(ReplicaState state, StoredRow row, AuditNotes notes)
    {
        if (row.IsUnlisted)
            Report(state, row, notes, "inconsistent rows under the prefix", InventoryLine.Replicated);
        return row.IsUnlisted;
    }

    /// <summary>Reports a stored row as being of unknown format, because no Raft entry writes its key prefix.</summary>
    public static void ReportLocal(ReplicaState state, StoredRow row, AuditNotes notes) =>
        Report(state, row, notes, "rows of its own under", InventoryLine.Local);

    private static void Report(ReplicaState state, StoredRow row, AuditNotes notes, string what, string role)
    {
        var prefix = FindPrefix(row);
        var format = new Unlisted($"{what} {prefix}", new InventoryLine(Topic.Row, [prefix]) { Is = role });
        notes.UnknownFormat(new DiskImage(state.Node, state.Label, []), state.File, row.Offset, format);
    }
}
