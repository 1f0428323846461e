namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// Classifies the bytes after a Pebble WAL's last valid chunk. End of file, preallocated zeros, an EOF trailer, a torn
/// last chunk and a recycled file's older log are legitimate; anything else is damage.
/// </summary>
internal sealed class PebbleLogRemainder
{
    private const int Sector = 512;

    private readonly bool _isOwnChunk;
    private readonly bool _isEnd;
    private readonly uint? _logNumber;
    private bool _hasNonZeroBytes;
    private bool _olderLog;

    private PebbleLogRemainder(bool isOwnChunk, bool isEnd, bool anything, uint? logNumber) =>
        (_isOwnChunk, _isEnd, _hasNonZeroBytes, _logNumber) = (isOwnChunk, isEnd, anything, logNumber);

    /// <summary>Whether the trailing bytes indicate that part of this log was lost.</summary>
    public bool IsDamage => !_isEnd && _hasNonZeroBytes && (_isOwnChunk || !_olderLog);

    /// <param name="block">The block in which the log ends.</param>
    /// <param name="at">The offset in that block.</param>
    /// <param name="logNumber">The number of the log, null if it has none or is not known.</param>
    /// <param name="isLast">Whether the file ends with the block.</param>
    public static PebbleLogRemainder Of(ReadOnlySpan<byte> block, int at, uint? logNumber, bool isLast)
    {
        var rest = block[at..];
        var isHeader = LogChunk.TryParseHeader(rest, out var chunk);
        var isOwn = isHeader && logNumber is not null && chunk.LogNumber == logNumber && chunk.Size <= rest.Length;
        var isCutOff = isLast && (rest.Length < LogChunk.LargestHeader || (isHeader && chunk.Size > rest.Length));
        var isTorn = isHeader && chunk.Size <= rest.Length && EndsInEmptySector(block[..(at + chunk.Size)], at);
        var isTrailer = isHeader && chunk.Size == chunk.HeaderSize && !rest[..6].ContainsAnyExcept((byte)0);
        return new PebbleLogRemainder(isOwn, isCutOff || isTorn || isTrailer, rest.ContainsAnyExcept((byte)0), logNumber);
    }

    /// <summary>Records whether a later block contains non-zero bytes.</summary>
    public void SeeMore(ReadOnlySpan<byte> block) => _hasNonZeroBytes |= block.ContainsAnyExcept((byte)0);

    /// <summary>Records whether the bytes start with another log's chunk or an older log's EOF trailer.</summary>
    public void SeeOther(ReadOnlySpan<byte> bytes) =>
        _olderLog = _olderLog || (bytes[6] != 0 && (LogChunk.TryParse(bytes, out _) || LogChunk.ClosedLog(bytes) < _logNumber));

    /// <summary>Checks whether a chunk ends in an all-zero sector, which indicates a write torn by a crash.</summary>
    private static bool EndsInEmptySector(ReadOnlySpan<byte> blockToEnd, int at)
    {
        var sector = (blockToEnd.Length - 1) / Sector * Sector;
        return sector > at && !blockToEnd[sector..].ContainsAnyExcept((byte)0);
    }
}
