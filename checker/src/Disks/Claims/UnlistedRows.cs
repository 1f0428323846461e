using System.Text;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>Reports rows whose key prefix is missing from the format inventory as not compared.</summary>
internal static class UnlistedRows
{
    public static string FindPrefix(StoredRow row) => RowSample.FindPrefix(Encoding.Latin1.GetString(row.UserKey.Span));

    /// <summary>
    /// Reports a missing or differing row if its prefix is unlisted, suggesting an inventory entry that requires
    /// replication.
    /// </summary>
    public static bool TryReportDifference(StoredRow row, AuditNotes notes)
    {
        if (row.IsUnlisted)
            Report(row, notes, "the differing rows under", InventoryLine.Replicated);
        return row.IsUnlisted;
    }

    /// <summary>Reports a stored row as being of unknown format, because no Raft entry writes its key prefix.</summary>
    public static void ReportLocal(StoredRow row, AuditNotes notes) =>
        Report(row, notes, "the nodes' own rows under", InventoryLine.Local);

    private static void Report(StoredRow row, AuditNotes notes, string what, string role)
    {
        var prefix = FindPrefix(row);
        var format = new Unlisted($"{what} {prefix}", new InventoryLine(Topic.Row, [prefix]) { Is = role });
        notes.SwitchOff(BlindChecks.KnownRows, format);
    }
}
