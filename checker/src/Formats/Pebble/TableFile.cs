using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// Reads a row-oriented or columnar Pebble SSTable, up to table format 7, without a manifest. If the footer is
/// unusable, <see cref="BlockWalk"/> still recovers its compressed blocks.
/// </summary>
internal sealed class TableFile : IDisposable
{
    private const int ValuePrefixFormat = 3;
    private const int ObsoleteBitFormat = 4;
    private const int ColumnFormat = 5;
    private const int ColumnMetaIndexFormat = 6;
    private const int ColumnPropertiesFormat = 7;
    private const byte ObsoleteBit = 0x40;
    private const byte ValueKind = 0xC0;
    private const byte InValueBlock = 0x80;
    private const byte InBlobFile = 0x40;
    private const int TwoLevelIndex = 2;
    private readonly RandomAccessFile _file;
    private readonly BlockWalk _walk;
    private readonly List<(BlockHandle Handle, string What)> _known = [];
    private readonly List<BlockHandle> _data = [];
    private readonly TableFooter? _footer;
    private ValueBlocks? _values;

    /// <exception cref="IOException">The file cannot be opened.</exception>
    public TableFile(DiskFile file)
    {
        _file = new RandomAccessFile(file);
        _walk = new BlockWalk(_file);
        _footer = TableFooter.Read(_file);
        if (_footer is null)
            Damage.Add((Math.Max(0, _file.Length), "it has no table footer"));
        else if (!_footer.IsKnown)
            Damage.Add((_file.Length, $"it has table format {_footer.Version}, which is not supported"));
        else
            ReadIndexes(_footer);
        if (_footer is not null && _footer.ChecksumType != TableFooter.Crc32CChecksum)
            Damage.Add((_file.Length - _footer.Size,
                $"it has checksum type {_footer.ChecksumType}, which is not verified"));
    }

    /// <summary>The offsets and reasons of unreadable parts.</summary>
    public List<(long Offset, string Reason)> Damage { get; } = [];

    /// <summary>The locations of all blocks that the footer and indexes reference.</summary>
    public IEnumerable<BlockHandle> BlockHandles => _known.Select(block => block.Handle);

    /// <summary>Returns the byte ranges of the footer and of the referenced blocks with valid checksums.</summary>
    public ByteRanges Known()
    {
        var known = new ByteRanges();
        foreach (var (handle, _) in _known.Where(block => TryReadBlock(block.Handle, block.What) is { Intact: true }))
            known.Add(handle.Offset, handle.End);
        if (_footer is not null)
            known.Add(_file.Length - _footer.Size, _file.Length);
        return known;
    }

    /// <summary>Whether a file is a table, by its name or its last bytes.</summary>
    public static bool IsTable(DiskFile file)
    {
        if (file.Name.EndsWith(".sst", StringComparison.Ordinal))
            return true;
        using var opened = new RandomAccessFile(file);
        return TableFooter.IsTable(opened);
    }

    /// <summary>Enumerates the decompressed blocks, including compressed ones that no index references.</summary>
    public IEnumerable<TableBlock> Blocks()
    {
        var position = 0L;
        foreach (var (handle, what) in _known.OrderBy(block => block.Handle.Offset))
        {
            foreach (var block in _walk.Read(position, handle.Offset, Damage))
                yield return block;
            if (TryReadBlock(handle, what) is { } known)
                yield return known;
            position = Math.Max(position, handle.End);
        }

        foreach (var block in _walk.Read(position, _file.Length, Damage))
            yield return block;
    }

    /// <summary>Every operation of every data block whose checksum is right.</summary>
    public IEnumerable<PebbleOperation> Operations()
    {
        var entries = new List<(byte[] Key, ReadOnlyMemory<byte> Value)>();
        foreach (var handle in _data)
        {
            if (TryReadBlock(handle, "data block") is not { Intact: true } block)
                continue;
            if (_footer!.Version >= ColumnFormat)
            {
                foreach (var operation in ColumnOperations(block))
                    yield return operation;
                continue;
            }

            entries.Clear();
            if (!BlockEntries.TryRead(block.Content, entries))
                Damage.Add((handle.Offset, "a data block is malformed"));
            foreach (var (key, value) in entries)
            {
                if (Parse(key, value, handle.Offset) is { } operation)
                    yield return operation;
            }
        }
    }

    public void Dispose() => _file.Dispose();

    private void ReadIndexes(TableFooter footer)
    {
        _known.Add((footer.MetaIndex, "metaindex"));
        var levels = 1;
        foreach (var (name, value) in Entries(footer.MetaIndex, "metaindex", footer.Version >= ColumnMetaIndexFormat))
        {
            if (HandleOf(value, footer.MetaIndex, "metaindex") is not { } handle)
                continue;
            _known.Add((handle, "meta block"));
            if (name.AsSpan().SequenceEqual("rocksdb.properties"u8))
                levels = IndexLevels(handle);
            else if (name.AsSpan().SequenceEqual("pebble.value_index"u8))
                ReadValueIndex(handle, value.Span);
        }

        _known.Add((footer.Index, "index"));
        var partitions = levels == TwoLevelIndex ? Handles(footer.Index, "index") : [];
        _known.AddRange(partitions.Select(handle => (handle, "index partition")));
        foreach (var index in levels == TwoLevelIndex ? partitions : [footer.Index])
            _data.AddRange(Handles(index, "index"));
        _known.AddRange(_data.Select(handle => (handle, "data block")));
        CheckCover();
    }

    private void ReadValueIndex(BlockHandle index, ReadOnlySpan<byte> entry)
    {
        _values = ValueBlocks.Read(entry, _file.Length, TryReadBlock);
        if (_values is null)
            Damage.Add((index.Offset, "the index of its value blocks is malformed"));
        else
            _known.AddRange(_values.Handles.Select(handle => (handle, "value block")));
    }

    /// <summary>Reports damage unless the referenced blocks cover the file without gaps or overlaps.</summary>
    private void CheckCover()
    {
        var position = 0L;
        foreach (var handle in _known.Select(block => block.Handle).Distinct().OrderBy(handle => handle.Offset).ThenBy(handle => handle.Length))
        {
            if (handle.Offset != position)
                Damage.Add((position, "part of the table is referenced by no index, or by two"));
            position = Math.Max(position, handle.End);
        }

        if (position != _file.Length - _footer!.Size)
            Damage.Add((position, "part of the table is referenced by no index"));
    }

    private int IndexLevels(BlockHandle properties)
    {
        foreach (var (name, value) in Entries(properties,
            "properties block", _footer!.Version >= ColumnPropertiesFormat))
        {
            if (name.AsSpan().SequenceEqual("rocksdb.block.based.table.index.type"u8) && value.Length >= sizeof(uint))
                return BinaryPrimitives.ReadInt32LittleEndian(value.Span) == TwoLevelIndex ? TwoLevelIndex : 1;
        }

        return 1;
    }

    private List<BlockHandle> Handles(BlockHandle index, string what)
    {
        if (_footer!.Version < ColumnFormat)
            return [.. Entries(index, what, inColumns: false).Select(entry => HandleOf(entry.Value, index, what)).OfType<BlockHandle>()];
        var named = TryReadBlock(index, what) is { } block ? Columns(block, what, ColumnEntries.OfIndex) : [];
        var handles = named.Where(place => place.Offset <= (ulong)_file.Length && place.Length <= (ulong)_file.Length)
            .Select(place => new BlockHandle((long)place.Offset, (long)place.Length)).Where(handle => handle.End <= _file.Length).ToList();
        if (handles.Count < named.Count)
            Damage.Add((index.Offset, $"the {what} refers to a block outside the file"));
        return handles;
    }

    private List<T> Columns<T>(TableBlock block, string what, Func<ReadOnlyMemory<byte>, List<T>> read)
    {
        try
        {
            return read(block.Content);
        }
        catch (InvalidDataException exception)
        {
            Damage.Add((block.Offset, $"the {what} {exception.Message}"));
            return [];
        }
    }

    private IEnumerable<PebbleOperation> ColumnOperations(TableBlock block)
    {
        foreach (var (key, trailer, stored, isHandle) in Columns(block, "data block", ColumnEntries.OfData))
        {
            if ((isHandle ? ValueOf(stored, block.Offset) : stored) is { } value)
                yield return new PebbleOperation((PebbleOperationKind)(trailer & 0xFF), key, value, trailer >> 8, block.Offset);
        }
    }

    private BlockHandle? HandleOf(ReadOnlyMemory<byte> entry, BlockHandle index, string what)
    {
        var cursor = new ByteCursor(entry.Span);
        if (BlockHandle.TryParse(ref cursor, out var handle) && handle.End <= _file.Length)
            return handle;
        Damage.Add((index.Offset, $"the {what} refers to a block outside the file"));
        return null;
    }

    private List<(byte[] Key, ReadOnlyMemory<byte> Value)> Entries(BlockHandle handle, string what, bool inColumns)
    {
        if (inColumns)
            return TryReadBlock(handle, what) is { } columns ? Columns(columns, what, ColumnEntries.OfNames) : [];
        var entries = new List<(byte[] Key, ReadOnlyMemory<byte> Value)>();
        if (TryReadBlock(handle, what) is { } block && !BlockEntries.TryRead(block.Content, entries))
            Damage.Add((handle.Offset, $"the {what} is malformed"));
        return entries;
    }

    private TableBlock? TryReadBlock(BlockHandle handle, string what)
    {
        if (!_file.TryRead(handle.Offset, handle.Length + BlockHandle.TrailerSize, out var raw))
        {
            Damage.Add((handle.Offset, $"a {what} extends beyond the file"));
            return null;
        }

        var intact = _footer?.ChecksumType != TableFooter.Crc32CChecksum || ChecksumIsRight(raw);
        if (!intact)
            Damage.Add((handle.Offset, $"the checksum of a {what} is wrong"));
        var length = (int)handle.Length;
        if (raw[length] == BlockCompression.None)
            return new TableBlock(handle.Offset, raw.AsMemory(0, length), Compressed: false, intact);
        if (BlockCompression.Decompress(raw[length], raw.AsSpan(0, length)) is { } plain)
            return new TableBlock(handle.Offset, plain, Compressed: true, intact);
        Damage.Add((handle.Offset, $"a {what} is compressed {BlockCompression.Describe(raw[length])}"));
        return null;
    }

    private static bool ChecksumIsRight(ReadOnlySpan<byte> raw) =>
        Crc32C.Mask(Crc32C.Update(0, raw[..^sizeof(uint)])) == BinaryPrimitives.ReadUInt32LittleEndian(raw[^sizeof(uint)..]);

    private PebbleOperation? Parse(byte[] key, ReadOnlyMemory<byte> value, long offset)
    {
        if (key.Length < sizeof(ulong))
        {
            Damage.Add((offset, "a data block holds a key without a trailer"));
            return null;
        }

        var trailer = BinaryPrimitives.ReadUInt64LittleEndian(key.AsSpan(key.Length - sizeof(ulong)));
        var kind = (PebbleOperationKind)(trailer & 0xFF);

        // From table format 4, a bit marks obsolete keys. Their rows are still on disk, so keep them.
        if (_footer!.Version >= ObsoleteBitFormat)
            kind = (PebbleOperationKind)((byte)kind & ~ObsoleteBit);
        if (_footer.Version >= ValuePrefixFormat && kind == PebbleOperationKind.Set)
        {
            if (ValueOf(value, offset) is not { } found)
                return null;
            value = found;
        }

        return new PebbleOperation(kind, key.AsMemory(0, key.Length - sizeof(ulong)), value, trailer >> 8, offset);
    }

    /// <summary>
    /// Resolves a value by its prefix byte (table format 3 and later): inline or in a value block. Returns null if it
    /// is unreadable.
    /// </summary>
    private ReadOnlyMemory<byte>? ValueOf(ReadOnlyMemory<byte> prefixed, long offset)
    {
        var kind = prefixed.IsEmpty ? ValueKind : prefixed.Span[0] & ValueKind;
        if (kind == 0)
            return prefixed[1..];
        if (kind == InValueBlock && _values?.Find(prefixed.Span[1..]) is { } value)
            return value;
        var isInBlobFile = kind == InBlobFile && _footer!.Version > ColumnFormat;
        Damage.Add((
            offset,
            isInBlobFile
                ? "a value is in a blob file, which is not supported"
                : "a value is in a value block that cannot be read"));
        return null;
    }
}
