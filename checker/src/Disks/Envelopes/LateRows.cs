using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Identifies rows written after a Raft index: they are absent from the node's first snapshot that covers the index.
/// Commit timestamps cannot tell, since they do not follow log order.
/// </summary>
internal sealed class LateRows(DiskImage image)
{
    /// <summary>
    /// The maximum number of rows in a baseline snapshot. Larger ones are skipped to limit memory use.
    /// </summary>
    public const int MaximumRows = 4_000_000;

    private readonly Dictionary<RowSource, HashSet<UInt128>?> _held = [];
    private readonly Lazy<(ulong? Applied, HashSet<(UInt128 Key, ulong Sequence)> Rows)> _live = new(() => ReadLive(image));

    private List<RowSource> Sources => field ??= [.. RowSources.Of(image)];

    /// <summary>
    /// Returns the earliest snapshot that covers a log index and is older than <c>source</c>, or null.
    /// </summary>
    /// <exception cref="IOException">A file cannot be opened.</exception>
    public RowSource? FindBaseline(ulong index, RowSource source) => index == 0
        ? null
        : Sources.Where(other => other.Index >= index && other.Index < (source.Index ?? ulong.MaxValue))
            .MinBy(other => other.Index);

    /// <summary>
    /// Checks whether a row version was written after the <c>baseline</c> snapshot. Returns false if the snapshot is
    /// damaged or too large to load.
    /// </summary>
    /// <exception cref="IOException">The baseline cannot be read.</exception>
    public bool IsAfter(RowSource baseline, RowSource source, StoredRow row)
    {
        if (!_held.TryGetValue(baseline, out var held))
            _held[baseline] = held = ReadKeys(baseline);
        var key = RowDigest.OfKey(row);

        // A table or log of Pebble may hold what was deleted before the snapshot, so only live rows count.
        return held?.Contains(key) == false
            && (source.IsWhole || (_live.Value.Applied >= baseline.Index && _live.Value.Rows.Contains((key, row.Sequence))));
    }

    private static (ulong? Applied, HashSet<(UInt128 Key, ulong Sequence)> Rows) ReadLive(DiskImage image)
    {
        // Other checkers report unreadable data.
        var rows = PebbleState.Of(image, new AuditNotes()) ?? [];
        return (new RowSurvey(rows).Meta.AppliedIndex, [.. rows.Select(row => (RowDigest.OfKey(row), row.Sequence))]);
    }

    private static HashSet<UInt128>? ReadKeys(RowSource baseline)
    {
        var keys = new HashSet<UInt128>();
        foreach (var row in baseline.Read())
        {
            if (keys.Count == MaximumRows)
                return null;
            keys.Add(RowDigest.OfKey(row));
        }

        return baseline.Damage.Any() ? null : keys;
    }
}
