using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>
/// Reads one etcd WAL segment (spec §11.3). A record with a bad checksum or non-zero padding is returned as not intact,
/// and the CRC chain resumes from its stored value.
/// </summary>
/// <remarks>
/// A record is a little-endian length word (56 bits of length and, if the top bit is set, three of padding), a protobuf
/// message of type, CRC and data, and zeros up to a multiple of eight.
/// </remarks>
internal sealed class WalSegment(DiskFile file)
{
    private const int Sector = 512;
    private const ulong LengthMask = (1UL << 56) - 1;

    /// <summary>Where and why reading ended; meaningful once <see cref="Records"/> was read to its end.</summary>
    public WalStop Stop { get; private set; } = new(0, WalStopReason.EndOfFile, "not read yet");

    /// <summary>The readable records, in order.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public IEnumerable<WalRecord> Records()
    {
        using var cursor = new FileCursor(file);
        uint? chain = null;
        while (true)
        {
            var start = cursor.Position;
            if (!TryReadFrame(cursor, start, out var frame, out var isPadded))
                yield break;
            if (!TryParse(frame, out var type, out var crc, out var data))
            {
                Stop = AfterBadFrame(cursor, start, frame, "holds no record");
                yield break;
            }

            var content = ByteCursor.Within(frame, data);
            var (intact, next) = Verify(type, crc, data, chain);
            if (!intact && IsTorn(frame, start))
            {
                Stop = AfterBadFrame(cursor, start, frame, "has a wrong checksum and holes");
                yield break;
            }

            chain = next;
            yield return new WalRecord(type, content, start, cursor.Position, intact && isPadded);
        }
    }

    /// <param name="start">The record's offset.</param>
    /// <param name="isPadded">Whether the padding is zero. No checksum covers it.</param>
    private bool TryReadFrame(FileCursor cursor, long start, out byte[] frame, out bool isPadded)
    {
        (frame, isPadded) = ([], false);
        Span<byte> word = stackalloc byte[sizeof(ulong)];
        if (cursor.Left == 0)
        {
            Stop = new WalStop(start, WalStopReason.EndOfFile, "the file ends after a whole record");
            return false;
        }

        if (cursor.Left < word.Length || !cursor.TryFill(word))
        {
            Stop = new WalStop(start, WalStopReason.TornTail, "the file ends inside a length field");
            return false;
        }

        var length = BinaryPrimitives.ReadUInt64LittleEndian(word);
        if (length == 0)
        {
            Stop = AfterZero(cursor, start);
            return false;
        }

        var size = (long)(length & LengthMask);
        var padding = (length >> 63) != 0 ? (long)(length >> 56) & 7 : 0;
        if (cursor.TryRead(size, out frame) && padding <= cursor.Left && cursor.TryFill(word[..(int)padding]))
        {
            isPadded = !word[..(int)padding].ContainsAnyExcept((byte)0);
            return true;
        }

        Stop = size + padding > cursor.Left + frame.Length && size < FileCursor.MaximumPiece
            ? new WalStop(start, WalStopReason.TornTail, $"the file ends inside a record of {size} bytes")
            : new WalStop(start, WalStopReason.Damaged, $"a length field claims {size} bytes");
        return false;
    }

    private static WalStop AfterZero(FileCursor cursor, long start) => cursor.OnlyZerosLeft()
        ? new WalStop(start, WalStopReason.Preallocated, "only preallocated zeros follow")
        : new WalStop(start, WalStopReason.Damaged, "a length field is zero, but data follows");

    private static WalStop AfterBadFrame(FileCursor cursor, long start, byte[] frame, string what) =>
        IsTorn(frame, start) && cursor.OnlyZerosLeft()
            ? new WalStop(start, WalStopReason.TornTail, "the last record was only partly written")
            : new WalStop(start, WalStopReason.Damaged, $"a frame of {frame.Length} bytes {what}");

    /// <summary>
    /// Checks whether a record is all zero within some sector, which indicates a write torn by a crash.
    /// </summary>
    private static bool IsTorn(ReadOnlySpan<byte> frame, long start)
    {
        for (var position = start + sizeof(ulong); frame.Length > 0;)
        {
            var part = (int)Math.Min(Sector - (position % Sector), frame.Length);
            if (!frame[..part].ContainsAnyExcept((byte)0))
                return true;
            frame = frame[part..];
            position += part;
        }

        return false;
    }

    private static bool TryParse(ReadOnlySpan<byte> frame, out WalRecordType type, out uint crc, out ReadOnlySpan<byte> data)
    {
        type = default;
        crc = 0;
        data = default;
        var cursor = new ByteCursor(frame);
        while (cursor.TryField(out var field))
        {
            switch (field.Number)
            {
                case 1:
                    type = (WalRecordType)field.Value;
                    break;
                case 2:
                    crc = (uint)field.Value;
                    break;
                case 3:
                    data = field.Bytes;
                    break;
                default:
                    return false;
            }
        }

        return cursor.IsEmpty && Enum.IsDefined(type);
    }

    /// <summary>
    /// Verifies a record against the CRC chain and returns the next chain value. A <see cref="WalRecordType.Crc"/>
    /// record seeds the chain.
    /// </summary>
    private static (bool Intact, uint Next) Verify(WalRecordType type, uint crc, ReadOnlySpan<byte> data, uint? chain)
    {
        if (type == WalRecordType.Crc)
            return (chain is null || chain == 0 || chain == crc, crc);
        return (crc == Crc32C.Update(chain ?? 0, data), crc);
    }
}
