using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// Reads a Pebble WAL (<c>fsm.db/NNNNNN.log</c>), in which each batch is a record split into chunks across 32 KiB
/// blocks. An invalid chunk ends the log, or counts as damage if the same log resumes later. In a recycled file, the
/// remainder belongs to an older log.
/// </summary>
internal sealed class LogFile(DiskFile file)
{
    /// <summary>The largest accepted record, in bytes.</summary>
    public const int MaximumRecord = 64 << 20;

    private const int BlockSize = 32 << 10;

    /// <summary>The number of damaged places after which reading stops, because resynchronizing is slow.</summary>
    private const int MaximumGaps = 64;

    private byte[] _block = [];
    private int _at;
    private long _blockStart;
    private uint? _logNumber;
    private bool _begun;

    public List<(long Offset, string Reason)> Damage { get; } = [];

    /// <summary>The byte ranges of the valid chunks read so far.</summary>
    public ByteRanges Chunks { get; } = new();

    /// <summary>A callback that receives each chunk's start and end offsets.</summary>
    public Action<long, long>? OnChunk { get; init; }

    /// <summary>The end offset of the last chunk read.</summary>
    public long End { get; private set; }

    /// <summary>Checks whether a file begins with a chunk whose checksum is right.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static bool IsLog(DiskFile file) => ReadFirstChunk(file) is not null;

    /// <summary>Returns a file's log number from its first chunk, or else from its name.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static ulong? NumberOf(DiskFile file)
    {
        if (ReadFirstChunk(file)?.LogNumber is { } number)
            return number;
        return ulong.TryParse(Path.GetFileNameWithoutExtension(file.Name), CultureInfo.InvariantCulture, out var named) ? named : null;
    }

    /// <summary>The records, reassembled, each with the offset of its first chunk.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public IEnumerable<(long Offset, byte[] Content)> Records()
    {
        using var cursor = new FileCursor(file);
        var record = new MemoryStream();
        var start = -1L;
        while (NextChunk(cursor) is { } chunk)
        {
            var position = _blockStart + _at;
            if (chunk.Begins == start >= 0)
                Damage.Add((position, chunk.Begins ? "the previous record is incomplete" : "a record has no beginning"));
            if (chunk.Begins)
            {
                start = position;
                record.SetLength(0);
            }

            if (start >= 0)
                record.Write(_block.AsSpan(_at + chunk.HeaderSize, chunk.Size - chunk.HeaderSize));
            _at += chunk.Size;
            End = position + chunk.Size;
            Chunks.Add(position, End);
            OnChunk?.Invoke(position, End);
            if (record.Length > MaximumRecord)
            {
                Damage.Add((start, "a record is longer than any batch"));
                yield break;
            }

            if (start < 0 || !chunk.Ends)
                continue;
            yield return (start, record.ToArray());
            start = -1;
        }
    }

    public IEnumerable<PebbleOperation> Operations() => Batches().SelectMany(batch => batch);

    /// <summary>Enumerates the atomic write batches. The returned list is reused for each batch.</summary>
    public IEnumerable<IReadOnlyList<PebbleOperation>> Batches()
    {
        var operations = new List<PebbleOperation>();
        foreach (var (offset, content) in Records())
        {
            operations.Clear();
            if (!Batch.TryRead(content, offset, operations))
                Damage.Add((offset, "a batch is malformed"));
            yield return operations;
        }
    }

    private static LogChunk? ReadFirstChunk(DiskFile file)
    {
        using var opened = new RandomAccessFile(file);
        return opened.TryRead(0, Math.Min(BlockSize, opened.Length), out var block)
            && LogChunk.TryParse(block, out var chunk) ? chunk : null;
    }

    /// <summary>
    /// Advances to this log's next valid chunk, recording any gap as damage. Returns null at the end.
    /// </summary>
    private LogChunk? NextChunk(FileCursor cursor)
    {
        if (IsPadding(_block.AsSpan(_at)) && !NextBlock(cursor))
            return null;
        if (TryOwnChunk(out var chunk))
            return chunk;
        var gap = _blockStart + _at;

        // A log that was closed empty begins with its end mark.
        if (gap == 0 && LogChunk.ClosedLog(_block) is { } closed)
            (_begun, _logNumber) = (true, closed);
        var rest = PebbleLogRemainder.Of(_block, _at, _begun ? _logNumber : null, isLast: cursor.Left == 0);
        if (Damage.Count >= MaximumGaps || !Resynchronize(cursor, rest, out chunk))
        {
            if (rest.IsDamage)
                Damage.Add((gap, "the data here is neither a log record nor an end-of-log marker"));
            return null;
        }

        Damage.Add((gap,
            $"{_blockStart + _at - gap} bytes are not part of the log, although the log continues after them"));
        return chunk;
    }

    /// <summary>Checks whether the rest of a block is padding too short for a chunk header.</summary>
    private static bool IsPadding(ReadOnlySpan<byte> rest) =>
        rest.Length < LogChunk.SmallestHeader || (rest.Length < LogChunk.LargestHeader && !rest.ContainsAnyExcept((byte)0));

    private bool TryOwnChunk(out LogChunk chunk)
    {
        if (!LogChunk.TryParse(_block.AsSpan(_at), out chunk) || (_begun && chunk.LogNumber != _logNumber))
            return false;
        (_begun, _logNumber) = (true, chunk.LogNumber);
        return true;
    }

    /// <summary>
    /// Resynchronizes after a gap, trying every offset of this block and then the start of each later block.
    /// </summary>
    private bool Resynchronize(FileCursor cursor, PebbleLogRemainder rest, out LogChunk chunk)
    {
        for (; _block.Length - _at >= LogChunk.SmallestHeader; _at++)
        {
            if (TryOwnChunk(out chunk))
                return true;
            rest.SeeOther(_block.AsSpan(_at));
        }

        while (NextBlock(cursor))
        {
            rest.SeeMore(_block);
            if (TryOwnChunk(out chunk))
                return true;
            rest.SeeOther(_block);
        }

        chunk = default;
        return false;
    }

    private bool NextBlock(FileCursor cursor)
    {
        _blockStart += _block.Length;
        _at = 0;
        return cursor.TryRead(Math.Min(BlockSize, cursor.Left), out _block) && _block.Length >= LogChunk.SmallestHeader;
    }
}
