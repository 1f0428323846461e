using System.Text;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// The keys that two-phase transactions have locked in a store. A transaction is acknowledged once its primary key
/// commits, so a locked key may still lack an acknowledged value.
/// </summary>
internal sealed class PendingLocks
{
    private readonly Dictionary<UInt128, StoredRow> _newest = [];

    /// <summary>The locked Redis string keys.</summary>
    public IEnumerable<string> Strings => Held.Select(StringKeyOf).OfType<string>();

    /// <summary>Whether a row of any collection is locked.</summary>
    public bool HasParts => Held.Any(row => PartFinder.KindOf(LockedKeyOf(row)) != PartRows.None);

    public int Count => Held.Count();

    private IEnumerable<StoredRow> Held => _newest.Values.Where(row => !row.Header.IsTombstone);

    /// <summary>Tracks the newest version of each lock row, ignoring other rows.</summary>
    public void Take(StoredRow row)
    {
        if (row.Layout?.Family != RowFamily.Lock)
            return;
        var key = RowDigest.Of(row.UserKey.Span);
        if (!_newest.TryGetValue(key, out var known) || known.CommitTimestamp < row.CommitTimestamp)
            _newest[key] = row;
    }

    private static ReadOnlySpan<byte> LockedKeyOf(StoredRow row) => row.UserKey.Span[row.Layout!.Prefix.Length..];

    private static string? StringKeyOf(StoredRow row) =>
        StringValue.TryKey(LockedKeyOf(row), out var key) ? Encoding.UTF8.GetString(key) : null;
}
