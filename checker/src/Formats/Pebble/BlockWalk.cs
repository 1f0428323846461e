using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// Scans unindexed parts of an unfinished or damaged SSTable for Snappy blocks. Each candidate is confirmed by its type
/// byte and checksum.
/// </summary>
internal sealed class BlockWalk(RandomAccessFile file)
{
    private const int Window = 4 << 20;
    private const int MaximumBlock = 1 << 20;

    /// <summary>The worst-case stored size of the largest block searched for, including its trailer.</summary>
    private const int MaximumStored = MaximumBlock + (MaximumBlock / 6) + 64;

    /// <summary>The average work allowed per input byte, so that pathological data cannot take hours.</summary>
    private const long EffortPerByte = 64;

    private byte[] _plain = [];
    private long _effort;

    /// <summary>Returns the Snappy blocks found in [start, end), decompressed.</summary>
    public IEnumerable<TableBlock> Read(long start, long end, List<(long Offset, string Reason)> damage)
    {
        _effort = (end - start) * EffortPerByte;
        while (end - start > BlockHandle.TrailerSize && file.TryRead(start, Math.Min(Window, end - start), out var bytes))
        {
            // A block that begins late in a window may reach beyond it: that part is looked at again with the next window.
            var last = start + bytes.Length == end;
            var limit = last ? bytes.Length : bytes.Length - MaximumStored;
            var at = 0;
            for (int size; at < limit && _effort > 0; at += size)
            {
                if (TryBlock(bytes.AsSpan(at), out var length, out size))
                    yield return new TableBlock(start + at, _plain.AsMemory(0, length).ToArray(), Compressed: true);
                else
                    size = 1;
            }

            start += at;
            if (_effort <= 0)
                damage.Add((start, $"the search for unindexed blocks stopped {end - start} bytes before the end"));
            if (last || _effort <= 0)
                yield break;
        }
    }

    private bool TryBlock(ReadOnlySpan<byte> bytes, out int length, out int size)
    {
        const byte Snappy = 1;
        (length, size) = (0, 0);
        _effort--;
        if (SnappyBlock.PlainLength(bytes) is not (> 0 and <= MaximumBlock and var plain))
            return false;
        if (_plain.Length < plain)
            _plain = new byte[Math.Min(MaximumBlock, 2 * plain)];
        var decoded = SnappyBlock.TryDecode(bytes, _plain, out length, out var consumed);
        _effort -= length;
        if (!decoded || length == 0 || bytes.Length < consumed + BlockHandle.TrailerSize || bytes[consumed] != Snappy)
            return false;
        var checksum = BinaryPrimitives.ReadUInt32LittleEndian(bytes[(consumed + 1)..]);
        size = consumed + BlockHandle.TrailerSize;
        return checksum == Crc32C.Mask(Crc32C.Update(0, bytes[..(consumed + 1)]));
    }
}
