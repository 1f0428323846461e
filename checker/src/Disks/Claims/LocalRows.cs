using System.Text;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Inventories;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>Nothing says that a row with an unlisted prefix comes from the log, or that replicas share it.</summary>
internal static class LocalRows
{
    /// <summary>Suggests calling such a row local; false for any other row.</summary>
    public static bool TrySuggest(ReplicaState state, StoredRow row, AuditNotes notes)
    {
        if (!row.IsUnlisted)
            return false;
        var prefix = RowSample.FindPrefix(Encoding.Latin1.GetString(row.UserKey.Span));
        var line = new InventoryLine(Topic.Row, [prefix]) { Is = InventoryLine.Local };
        var format = new Unlisted($"rows of its own under {prefix}", line);
        notes.UnknownFormat(new DiskImage(state.Node, state.Label, []), state.File, row.Offset, format);
        return true;
    }
}
