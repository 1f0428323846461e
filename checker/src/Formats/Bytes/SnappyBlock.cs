using System.Buffers.Binary;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>
/// Decodes a raw, self-delimiting Snappy block: a varint of the uncompressed length, then literals and copies.
/// </summary>
internal static class SnappyBlock
{
    /// <summary>Returns the uncompressed length in a block's header, or -1 if it is invalid.</summary>
    public static long PlainLength(ReadOnlySpan<byte> source)
    {
        var cursor = new ByteCursor(source);
        return cursor.TryVarint(out var length) && length <= uint.MaxValue ? (long)length : -1;
    }

    /// <summary>
    /// Checks whether the bytes are a valid prefix of a Snappy block. Other data rarely passes for more than a few
    /// elements.
    /// </summary>
    public static bool LooksValid(ReadOnlySpan<byte> beginning)
    {
        var cursor = new ByteCursor(beginning);
        if (!cursor.TryVarint(out var length))
            return false;
        for (long produced = 0; produced < (long)length;)
        {
            if (!cursor.TryByte(out var tag))
                return true;
            var size = (tag & 3) switch { 0 => Math.Max(0, (tag >> 2) - 59), 1 => 1, 2 => 2, _ => 4 };
            if (!cursor.TryTake(size, out var word))
                return true;
            long number = 0;
            for (var i = 0; i < word.Length; i++)
                number |= (long)word[i] << (8 * i);
            var isLiteral = (tag & 3) == 0;
            var offset = (tag & 3) == 1 ? ((tag & 0xE0L) << 3) | number : number;
            produced += isLiteral ? (size == 0 ? tag >> 2 : number) + 1 : 0;
            if (produced > (long)length || (!isLiteral && (offset == 0 || offset > produced)))
                return false;
            produced += isLiteral ? 0 : (tag & 3) == 1 ? 4 + ((tag >> 2) & 7) : 1 + (tag >> 2);
            if (isLiteral && !cursor.TryTake((int)Math.Min((size == 0 ? tag >> 2 : number) + 1, int.MaxValue), out _))
                return true;
        }

        return true;
    }

    /// <summary>Decodes the block at the beginning of a span.</summary>
    /// <param name="source">The block, and whatever follows it.</param>
    /// <param name="target">The output buffer. A block that does not fit is rejected.</param>
    /// <param name="written">The number of bytes decoded, even on failure.</param>
    /// <param name="consumed">How many bytes the block takes.</param>
    public static bool TryDecode(ReadOnlySpan<byte> source, Span<byte> target, out int written, out int consumed)
    {
        written = 0;
        consumed = 0;
        var cursor = new ByteCursor(source);
        if (!cursor.TryVarint(out var length) || length > (ulong)target.Length)
            return false;
        target = target[..(int)length];
        while (written < target.Length)
        {
            if (!cursor.TryByte(out var tag) || !TryElement(ref cursor, tag, target, ref written))
                return false;
        }

        consumed = source.Length - cursor.Remaining;
        return true;
    }

    private static bool TryElement(ref ByteCursor cursor, byte tag, Span<byte> target, ref int written) => (tag & 3) switch
    {
        0 => TryLiteral(ref cursor, tag >> 2, target, ref written),
        1 => cursor.TryByte(out var low) && TryCopy(target, ref written, ((tag & 0xE0) << 3) | low, 4 + ((tag >> 2) & 7)),
        2 => cursor.TryTake(2, out var two) && TryCopy(target, ref written, BinaryPrimitives.ReadUInt16LittleEndian(two), 1 + (tag >> 2)),
        _ => cursor.TryTake(4, out var four) && TryCopy(target, ref written, BinaryPrimitives.ReadUInt32LittleEndian(four), 1 + (tag >> 2)),
    };

    private static bool TryLiteral(ref ByteCursor cursor, int code, Span<byte> target, ref int written)
    {
        const int LongLiterals = 60;
        var length = code + 1L;
        if (code >= LongLiterals)
        {
            if (!cursor.TryTake(code - LongLiterals + 1, out var word))
                return false;
            length = 1;
            for (var i = 0; i < word.Length; i++)
                length += (long)word[i] << (8 * i);
        }

        if (length > target.Length - written || !cursor.TryTake((int)length, out var literal))
            return false;
        literal.CopyTo(target[written..]);
        written += literal.Length;
        return true;
    }

    private static bool TryCopy(Span<byte> target, ref int written, long offset, int length)
    {
        if (offset == 0 || offset > written || length > target.Length - written)
            return false;
        if (offset >= length)
        {
            target.Slice(written - (int)offset, length).CopyTo(target[written..]);
            written += length;
            return true;
        }

        // Overlapping: the copy repeats what it has just written.
        for (var i = 0; i < length; i++, written++)
            target[written] = target[written - (int)offset];
        return true;
    }
}
