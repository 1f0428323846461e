using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// What a file that is used again still holds of an older log behind its own: whole chunks and its end mark, and before
/// the first of them the rest of the one that was cut.
/// </summary>
internal static class OlderLog
{
    private const int BlockSize = 32 << 10;

    /// <summary>Its ranges; none where nothing behind the log is a chunk.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static IEnumerable<(long Start, long End)> Behind(DiskFile file, long end)
    {
        using var opened = new RandomAccessFile(file);
        var rest = end;
        var number = LogFile.NumberOf(file);
        for (var block = end / BlockSize * BlockSize; block < opened.Length; block += BlockSize)
        {
            var start = Math.Max(block, end);
            if (!opened.TryRead(start, Math.Min(block + BlockSize, opened.Length) - start, out var bytes) || !bytes.AsSpan().ContainsAnyExcept((byte)0))
                continue;
            for (var at = 0; bytes.Length - at >= LogChunk.SmallestHeader;)
            {
                var size = SizeAt(bytes.AsSpan(at), number);
                if (size == 0)
                {
                    at++;
                    continue;
                }

                // A chunk never goes on in another block, but the one that was cut may fill the rest of the block before.
                yield return (rest >= block - BlockSize && at == 0 ? rest : Math.Max(rest, block), start + at + size);
                at += size;
                rest = start + at;
            }
        }
    }

    /// <summary>The size of the chunk or older end mark at the beginning of a span, or 0.</summary>
    private static int SizeAt(ReadOnlySpan<byte> bytes, ulong? ownNumber)
    {
        if (LogChunk.TryParse(bytes, out var chunk))
            return chunk.Size;
        return LogChunk.ClosedLog(bytes) < ownNumber ? LogChunk.RecyclableHeader : 0;
    }
}
