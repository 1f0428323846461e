using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// Finds the remains of an older log in a recycled Pebble WAL file: a partly overwritten chunk, whole chunks and the
/// EOF trailer.
/// </summary>
internal static class OlderLog
{
    private const int BlockSize = 32 << 10;

    /// <summary>Returns the byte ranges of an older log after offset <c>end</c>, if any.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static IEnumerable<(long Start, long End)> RangesAfter(DiskFile file, long end)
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

                // Chunks never span blocks, but the partly overwritten one may fill the previous block's end.
                yield return (rest >= block - BlockSize && at == 0 ? rest : Math.Max(rest, block), start + at + size);
                at += size;
                rest = start + at;
            }
        }
    }

    /// <summary>
    /// Returns the size of the chunk, or of an older log's EOF trailer, at the start of the bytes; otherwise 0.
    /// </summary>
    private static int SizeAt(ReadOnlySpan<byte> bytes, ulong? ownNumber)
    {
        if (LogChunk.TryParse(bytes, out var chunk))
            return chunk.Size;
        return LogChunk.ClosedLog(bytes) < ownNumber ? LogChunk.RecyclableHeader : 0;
    }
}
