using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// One chunk of a log: masked CRC-32C ‖ LE2 length ‖ type [‖ LE4 log number [‖ LE8 synced offset]] ‖ content. Types 5 to 8 carry the number of
/// their log, types 9 to 12 also how far the log was synced before.
/// </summary>
/// <param name="LogNumber">The number of the log it was written for, null in the old form.</param>
/// <param name="Size">Length of header and content.</param>
internal readonly record struct LogChunk(LogChunkPart Part, uint? LogNumber, int HeaderSize, int Size)
{
    public const int SmallestHeader = 7;

    public const int LargestHeader = SyncHeader;
    public const int RecyclableHeader = 11;
    private const byte FirstRecyclable = 5;
    private const int SyncHeader = 19;
    private const byte FirstSync = 9;
    private const byte LastSync = 12;
    private const int PartsOfAForm = 4;

    public bool Begins => Part is LogChunkPart.Full or LogChunkPart.First;

    public bool Ends => Part is LogChunkPart.Full or LogChunkPart.Last;

    /// <summary>
    /// Parses the chunk at the start of a span. Returns false unless it is complete and its checksum matches.
    /// </summary>
    public static bool TryParse(ReadOnlySpan<byte> bytes, out LogChunk chunk)
    {
        chunk = default;
        if (!TryParseHeader(bytes, out var header) || header.Size > bytes.Length)
            return false;
        if (BinaryPrimitives.ReadUInt32LittleEndian(bytes) != Crc32C.Mask(Crc32C.Update(0, bytes[6..header.Size])))
            return false;
        chunk = header;
        return true;
    }

    /// <summary>
    /// Returns the number of the log that an EOF trailer at the start of the span closes, or null. The trailer is an
    /// empty chunk with no checksum and the next log number.
    /// </summary>
    public static uint? ClosedLog(ReadOnlySpan<byte> bytes) =>
        bytes is [0, 0, 0, 0, 0, 0, FirstRecyclable, ..] && TryParseHeader(bytes, out var mark) && mark.LogNumber > 0
            ? mark.LogNumber - 1
            : null;

    /// <summary>Parses a chunk header without verifying the payload or checksum.</summary>
    public static bool TryParseHeader(ReadOnlySpan<byte> bytes, out LogChunk chunk)
    {
        chunk = default;
        if (bytes.Length < SmallestHeader || bytes[6] is 0 or > LastSync)
            return false;
        var header = bytes[6] switch { >= FirstSync => SyncHeader, >= FirstRecyclable => RecyclableHeader, _ => SmallestHeader };
        if (bytes.Length < header)
            return false;
        var part = (LogChunkPart)(((bytes[6] - 1) % PartsOfAForm) + 1);
        uint? number = header > SmallestHeader ? BinaryPrimitives.ReadUInt32LittleEndian(bytes[SmallestHeader..]) : null;
        chunk = new LogChunk(part, number, header, header + BinaryPrimitives.ReadUInt16LittleEndian(bytes[4..]));
        return true;
    }
}
