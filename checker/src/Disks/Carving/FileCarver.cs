using System.Buffers;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Sqlite;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>
/// Undoes the containers of one file, and hands their content to an <see cref="EnvelopeFinder"/>. Pebble's files and
/// SQLite split or compress envelopes, so they are read as pairs. Anything else, etcd's log too, is searched as it is.
/// </summary>
internal sealed class FileCarver(DiskImage image, DiskFile whole, EnvelopeFinder finder) : IRunVisitor, IViewSink
{
    private const int WindowSize = 1 << 20, MostLayers = 4, ShortestWord = Envelope.Overhead * 4 / 3;

    private readonly UnpackBudget _budget = new();
    private readonly bool _mayHoldText =
        Places.Of(whole.KnownPath) is not (Place.Store or Place.RaftLog or Place.Snapshots);
    private long _textOffset;
    private int _depth;

    /// <param name="file">The whole file, a part of it, or data that was decompressed from it.</param>
    /// <param name="start">The offset of the part or of the compressed data.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public void Carve(DiskFile file, long start = 0)
    {
        // A database is read together with its log.
        if (file.Length < Envelope.Overhead || (file.Path.EndsWith("-wal", StringComparison.Ordinal)
            && image.Files.Any(other => other.Path == file.Path[..^4] && SqlitePages.IsDatabase(other))))
            return;
        Func<DiskFile, long, long>? container = SnapshotFile.Begins(file) ? null
            : TableFile.IsTable(file) ? ReadTable
            : LogFile.IsLog(file) || RowSources.IsPebbleLog(file) ? ReadLog
            : SqlitePages.IsDatabase(file) ? ReadDatabase : null;
        var (from, raw) = (0L, new List<(int First, int Count)>());
        var isLoose = container is not null || file.Name.Contains("-wal", StringComparison.Ordinal);
        try
        {
            from = (container ?? ReadEmbeddedTables)(file, start);
        }
        catch (InvalidDataException)
        {
            // The readers of rows report a damaged container.
            isLoose = true;
        }

        if (from >= file.Length)
            return;
        var before = finder.Found.Count;
        using var stream = file.Open();
        foreach (var (begin, end) in DataExtents.Of(stream, file.Length, from))
        {
            // A tag may end with zeros, which a hole or a stored run leaves out.
            stream.Position = begin;
            Search(file, stream, Math.Min(file.Length, end + Envelope.TagSize), start, raw);
        }

        if (!isLoose && finder.Found.Count == before + raw.Sum(range => range.Count))
            return;
        foreach (var at in raw.SelectMany(range => Enumerable.Range(range.First, range.Count)))
            finder.Found[at] = finder.Found[at] with { IsLoose = true };
    }

    void IRunVisitor.Text(ReadOnlySpan<byte> run, int offset)
    {
        _textOffset += offset;
        Words.Decode(run, ShortestWord, this);
        _textOffset -= offset;
    }

    void IRunVisitor.Latin(ReadOnlySpan<byte> run, int offset)
    {
    }

    void IRunVisitor.Wide(ReadOnlySpan<byte> run, int offset)
    {
    }

    void IViewSink.Take(ReadOnlySpan<byte> view, int offset, string encoding) =>
        finder.Search(view, _textOffset + offset);

    private long Locate(long start, long offset) => _depth == 0 ? start + offset : start;

    /// <returns>The offset from which the file must also be searched as it is.</returns>
    private long ReadLog(DiskFile file, long start)
    {
        var (log, operations) = (new LogFile(file), new List<PebbleOperation>());
        foreach (var (offset, record) in log.Records())
        {
            operations.Clear();
            if (!Batch.TryRead(record, offset, operations))
                finder.Search(record, Locate(start, offset));
            foreach (var one in operations)
                finder.SearchPair(one.Key.Span, one.Value.Span, Locate(start, offset), one.Sequence);
        }

        // A torn record or the rest of a recycled log follows.
        return log.Damage.Count > 0 ? 0 : log.End;
    }

    /// <inheritdoc cref="ReadLog"/>
    private long ReadTable(DiskFile file, long start)
    {
        var isUnfinished = UnfinishedTable.Is(file);
        using var table = new TableFile(file);
        foreach (var one in table.Operations())
            finder.SearchPair(one.Key.Span, one.Value.Span, Locate(start, one.Offset), one.Sequence);
        if (table.Damage.Count == 0)
            return file.Length;
        foreach (var block in isUnfinished ? UnfinishedTable.Blocks(file) : table.Blocks())
        {
            var pairs = new List<(byte[] Key, ReadOnlyMemory<byte> Value)>();
            if (!isUnfinished || !BlockEntries.TryRead(block.Content, pairs))
                finder.Search(block.Content.Span, Locate(start, block.Offset));
            foreach (var (key, value) in pairs.Where(pair => pair.Key.Length > sizeof(ulong)))
                finder.SearchPair(key.AsSpan(..^sizeof(ulong)), value.Span, Locate(start, block.Offset));
        }

        return 0;
    }

    /// <inheritdoc cref="ReadLog"/>
    private long ReadDatabase(DiskFile file, long start)
    {
        var store = new SqliteStore(file, file == whole ? RowSources.SqliteWalOf(image, file) : null);
        foreach (var (row, _) in store.Rows())
            finder.SearchPair(row.Key.Span, row.Value.Span, Locate(start, row.Offset));
        return store.Damage.Count > 0 ? 0 : file.Length;
    }

    /// <inheritdoc cref="ReadLog"/>
    private long ReadEmbeddedTables(DiskFile file, long start)
    {
        var end = 0L;
        foreach (var (offset, table) in TablesPart.Of(file, includeTruncated: true))
        {
            Carve(table, Locate(start, offset));
            end = offset + table.Length;
        }

        return end;
    }

    /// <summary>Searches a stream up to an offset, in windows that grow if an envelope needs it.</summary>
    /// <param name="raw">Receives the indexes of the envelopes that are found without decoding.</param>
    private void Search(DiskFile file, Stream stream, long end, long start, List<(int First, int Count)> raw)
    {
        var (origin, from, size) = (stream.Position, 0, WindowSize);
        for (var isLast = false; !isLast;)
        {
            var wanted = (int)Math.Min(size, end - origin);
            var buffer = ArrayPool<byte>.Shared.Rent(wanted);
            stream.Position = origin;
            var window = buffer.AsSpan(0, wanted);
            window = window[..stream.ReadAtLeast(window, wanted, throwOnEndOfStream: false)];
            isLast = window.Length < size;
            var before = finder.Found.Count;
            var done = finder.Search(window, from, isLast, Locate(start, origin), step: _depth == 0 ? 1 : 0);
            raw.Add((before, finder.Found.Count - before));
            if (done > from)
                SearchInside(file, window[from..], done - from, origin + from, start);
            ArrayPool<byte>.Shared.Return(buffer);
            size = done - from > WindowSize / 2 ? WindowSize : 2 * size;
            from = Math.Min(done, EnvelopeFinder.LookBehind);
            origin += done - from;
        }
    }

    /// <summary>Carves the text, tables and compressed data that are marked in a window's first bytes.</summary>
    private void SearchInside(DiskFile file, ReadOnlySpan<byte> window, int count, long offset, long start)
    {
        _textOffset = Locate(start, offset);
        if (_mayHoldText)
            EncodedRuns.Find(window, new EncodedRuns.Wanted(ShortestWord, Seen: 0), this);
        foreach (var (first, table) in TableFooter.FindTables(file, window, count, offset))
            Carve(table, Locate(start, first));
        if (_depth == MostLayers)
            return;
        var streams = new List<(int Offset, Packing Packing)>();
        CompressedStreams.Find(window, streams);
        if (offset == 0)
            streams.AddRange(BareStreams.Of(window, file.Name).Select(packing => (0, packing)));
        foreach (var (at, packing) in streams.Where(stream => stream.Offset < count))
            Unpack(UnpackBudget.OpenAt(file, offset + at)!, packing, Locate(start, offset + at));
    }

    /// <summary>The scan for cleartext reads the same streams, and reports damaged or too large ones.</summary>
    private void Unpack(Stream packed, Packing packing, long start)
    {
        var origin = new Origin(image, whole, Place.Other, start);
        using var text = new UnpackedText(new BufferedStream(packed, 1 << 14), packing, origin, _budget);
        using var plain = new SpilledFile();
        while (text.Next())
            plain.Add(text.Piece[text.Seen..]);
        _depth++;
        Carve(plain.AsFile(), start);
        _depth--;
    }
}
