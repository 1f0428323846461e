using System.Buffers;
using System.Buffers.Text;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Finds client-written elements of lists, hashes, streams, items, objects and messages in decrypted rows. It searches
/// for their bytes, so it is independent of the row layout.
/// </summary>
internal sealed class PartFinder
{
    private const int ShortestBase64 = 16;

    /// <summary>
    /// The number of bytes searched on each side of a chunk boundary. Exceeds the longest search pattern.
    /// </summary>
    private const int Overlap = 128;

    private static readonly SearchValues<byte> Base64Letters =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/="u8);

    private readonly KeyRing _ring;
    private readonly List<WrittenValue> _all;
    private readonly List<WrittenValue> _values;
    private readonly Lazy<NeedleIndex> _index;
    private readonly HashSet<string> _seen = new(StringComparer.Ordinal);
    private readonly HashSet<PartRows> _kinds = [];
    private byte[] _endOfChunk = [];

    public PartFinder(KeyRing ring, WrittenValues written)
    {
        _ring = ring;
        _all = [.. written.All.Where(value => !value.IsWhole)];

        // Bytes that were written to several keys do not tell which write a row comes from.
        _values = [.. _all.Where(value => value.Bytes.Length >= NeedleIndex.MinimumNeedle)
            .GroupBy(value => RowDigest.Of(value.Bytes.Span))
            .Where(same => same.Count() == 1)
            .Select(same => same.First())
            .Take(NeedleIndex.MaximumNeedles)];
        _index = new Lazy<NeedleIndex>(() => new NeedleIndex(NeedleChooser.Choose([.. _values.Select(value => value.Bytes)])));
    }

    public IReadOnlyList<WrittenValue> Values => _values;

    /// <summary>Returns the key's prefix before its first digit, which identifies the workload.</summary>
    public static string FamilyOf(WrittenValue value) => string.Concat(value.Key.TakeWhile(letter => !char.IsAsciiDigit(letter)));

    public static PartRows KindOf(ReadOnlySpan<byte> key) => Inventory.Current.FindLayout(key) switch
    {
        { Type: RowLayout.S3 } => PartRows.Blob,
        { Type: RowLayout.Sqs } => PartRows.Message,
        { Family: RowFamily.ListItem or RowFamily.StreamEntry } => PartRows.Item,
        { Family: RowFamily.HashField } => PartRows.Field,
        { Family: RowFamily.Document } => PartRows.Document,
        { Family: RowFamily.SetMember or RowFamily.Score } => PartRows.Member,
        _ => PartRows.None,
    };

    /// <summary>
    /// Returns each occurrence of a client value in a row, or null if it cannot be decrypted. Call in key order.
    /// </summary>
    public List<WrittenValue>? In(StoredRow row, PartRows kind)
    {
        _kinds.Add(kind);
        if (_values.Count == 0 || kind == PartRows.Member)
            return [];
        var plain = row.Body.Span;
        if (row.Header.Flags != RowHeader.ClearLive && !OpenedRow.TryOpen(row, _ring, out plain))
            return null;
        var found = Search(plain);
        if (kind == PartRows.Blob)
            SearchAcrossChunks(plain, found);
        else if (found.Count == 0 && kind is PartRows.Message or PartRows.Document)
            SearchBase64(plain, found);
        _seen.UnionWith(found.Select(FamilyOf));
        return found;
    }

    /// <summary>Adds a "not tested" note for each kind of value whose versions cannot be checked on disk.</summary>
    public void Report(AuditNotes notes)
    {
        var unseen = _all.Where(value => value.Acknowledged is not null && !_seen.Contains(FamilyOf(value))).DistinctBy(FamilyOf).ToList();
        if (unseen.Count > 0)
        {
            var keys = string.Join(", ", unseen.Select(value => value.Key).Take(5));
            notes.NotApplicable(
                "part-versions",
                $"no row holds a value written to keys such as {keys}, so their versions were not required");
        }

        if (_kinds.Contains(PartRows.Member))
            notes.NotApplicable(
                "member-versions",
                "members of sets and sorted sets carry no unique value, so their versions are not counted");
        if (_kinds.Contains(PartRows.Blob) || _kinds.Contains(PartRows.Message))
            notes.NotApplicable(
                "doubled-objects",
                "S3 objects and SQS messages may be stored several times, so only their loss is checked on disk");
    }

    private List<WrittenValue> Search(ReadOnlySpan<byte> plain)
    {
        var matches = new List<Match>();
        _index.Value.Search(plain, matches);
        return [.. matches.Where(match => !match.Reversed).Distinct().Select(match => _values[match.Needle])];
    }

    private void SearchAcrossChunks(ReadOnlySpan<byte> plain, List<WrittenValue> found)
    {
        // A value that lies wholly in the row before belongs to that row, which may be of another state.
        var joined = Search([.. _endOfChunk, .. plain[..Math.Min(Overlap, plain.Length)]]);
        found.AddRange(joined.Except(Search(_endOfChunk)));
        _endOfChunk = plain[Math.Max(0, plain.Length - Overlap)..].ToArray();
    }

    /// <summary>Searches for client values inside the base64 strings of a JSON document.</summary>
    private void SearchBase64(ReadOnlySpan<byte> plain, List<WrittenValue> found)
    {
        foreach (var range in plain.Split((byte)'"'))
        {
            var text = plain[range];
            if (text.Length < ShortestBase64 || text.ContainsAnyExcept(Base64Letters))
                continue;
            var decoded = new byte[Base64.GetMaxDecodedFromUtf8Length(text.Length)];
            if (Base64.DecodeFromUtf8(text, decoded, out _, out var length) == OperationStatus.Done)
                found.AddRange(Search(decoded.AsSpan(0, length)));
        }
    }
}
