using System.Text;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Inventories;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>
/// Handles differing rows whose key prefix is not in the format inventory, since they may be node-local rather than
/// replicated.
/// </summary>
internal static class LocalRows
{
    /// <summary>
    /// Reports a row with an unlisted prefix, suggesting that it be declared node-local. Returns false for other rows.
    /// </summary>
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
