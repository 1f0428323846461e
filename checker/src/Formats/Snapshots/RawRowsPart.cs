using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.Snapshots;

/// <summary>
/// Reads the "EKVPBBL1" snapshot body (spec §11.3): LE8 last commit timestamp, then rows of LE8 length ‖ key ‖ LE8
/// length ‖ value.
/// </summary>
internal sealed class RawRowsPart : SnapshotPart
{
    public override IEnumerable<StoredRow> Rows(SnapshotCursor cursor)
    {
        if (!cursor.TryNumber(out var timestamp))
        {
            Damage = "it ends inside its store part's header";
            yield break;
        }

        LastCommitTimestamp = timestamp;
        while (Damage is null && cursor.Remaining > 0)
        {
            var start = cursor.Position;
            if (cursor.TryField(out var key) && cursor.TryField(out var value))
                yield return new StoredRow(key, value, start);
            else
                Damage = $"the row at offset {start} extends beyond the file";
        }
    }
}
