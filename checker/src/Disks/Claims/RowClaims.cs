using System.Text;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>
/// Reports row prefixes missing from the format inventory, and checks rows against user-supplied inventory lines.
/// </summary>
internal sealed class RowClaims(AuditNotes notes)
{
    private const int MostPrefixes = 100;

    private readonly Dictionary<string, RowSample> _unlisted = new(StringComparer.Ordinal);

    private readonly HashSet<string> _used = new(StringComparer.Ordinal);
    private readonly Dictionary<InventoryLine, MetadataSize> _sizes = [];
    private RowLayout? _last;

    /// <summary>
    /// Checks a row against the format inventory, or samples it if its prefix is unlisted. <c>plain</c> is empty for a
    /// tombstone.
    /// </summary>
    public void Take(RowSource source, StoredRow row, ReadOnlySpan<byte> plain)
    {
        var isVersion = row.Kind == RowKind.Version;
        var isLive = !isVersion || !row.Header.IsTombstone;
        if (row.Layout is { } layout)
        {
            if (isLive && !ReferenceEquals(layout, _last))
                _used.Add((_last = layout).Prefix);
            if (isLive && layout.Line.Place is not null && source.File.UnknownFormat is null
                && FindBreach(source, layout, row, plain) is { } breach)
            {
                var name = PrintableKey.Of((row.HasTimestamp ? row.UserKey : row.Key).Span);
                notes.WrongClaim(source.Image, source.File.Path, layout.Line, $"the row {name} {breach}");
            }
        }
        else if (!isVersion || row.IsUnlisted)
        {
            var key = Encoding.Latin1.GetString((isVersion ? row.UserKey : row.Key).Span);
            var prefix = RowSample.FindPrefix(key);
            if (!_unlisted.TryGetValue(prefix, out var seen) && _unlisted.Count < MostPrefixes)
                _unlisted[prefix] = seen = new RowSample(prefix, isVersion);
            if (!isVersion && seen is not null && AddSize(seen.Size, source, row, prefix) > MetadataSize.Harmless
                && row.Value.Span is not [RowHeader.SealedLive, ..])
            {
                var format = new Unlisted($"large rows under {PrintableText.Of(prefix)} without an envelope");
                notes.UnknownFormat(source.Image, source.File.Path, row.Offset, format);
            }

            if (isLive)
                seen?.AddValue(key, plain);
        }
    }

    /// <summary>Reports each row key prefix that the format inventory lacks. Call after all rows are checked.</summary>
    public void Close()
    {
        foreach (var sample in _unlisted.Values)
            notes.SwitchOff(BlindChecks.KnownRows, sample.Describe(_used));
    }

    /// <summary>
    /// Adds the size of a row's value and key suffix, which can hold data too, and returns the total.
    /// </summary>
    private static long AddSize(MetadataSize size, RowSource source, StoredRow row, string prefix) => size.Add(
        (source.Image.QualifiedNode, source.Image.Label, Places.GroupOf(source.File.KnownPath)),
        Encoding.Latin1.GetString(row.Key.Span),
        row.Key.Length - prefix.Length + row.Value.Length);

    private string? FindBreach(RowSource source, RowLayout layout, StoredRow row, ReadOnlySpan<byte> plain)
    {
        if (layout.HasVersions != row.HasTimestamp)
            return layout.HasVersions ? "has no version" : "has versions, like data";
        if (plain.Length > layout.Line.MaxBytes)
            return $"has {plain.Length} bytes";
        if (layout.Line.MaxBytes is { } limit)
        {
            _sizes.TryAdd(layout.Line, new());
            if (AddSize(_sizes[layout.Line], source, row, layout.Prefix) is var sum && sum > limit)
                return $"brings the rows of that line to {sum} bytes";
        }

        var key = (layout.HasVersions ? row.UserKey : row.Key).Span;
        var rest = Encoding.Latin1.GetString(key[Math.Min(key.Length, layout.Prefix.Length)..]);
        return RowSample.Fits(layout, rest, plain) ? null : $"has another form (its value has {plain.Length} bytes)";
    }
}
