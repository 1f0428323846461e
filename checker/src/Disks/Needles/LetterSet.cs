using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>A set of ASCII characters, with a vectorized search for long runs of them.</summary>
internal sealed class LetterSet
{
    private const int Block = 64;

    /// <summary>Maps a byte's high nibble to a distinct bit, or to 0 for non-ASCII bytes.</summary>
    private static readonly Vector512<byte> Rows = Repeat(Vector128.Create((byte)1, 2, 4, 8, 16, 32, 64, 128, 0, 0, 0, 0, 0, 0, 0, 0));

    /// <summary>Maps a low nibble to the bits of the high nibbles that form a set member with it.</summary>
    private readonly Vector512<byte> _columns;

    public LetterSet(SearchValues<byte> values)
    {
        Values = values;
        var columns = new byte[16];
        for (var letter = 0; letter < 0x80; letter++)
            columns[letter & 0x0F] |= values.Contains((byte)letter) ? (byte)(1 << (letter >> 4)) : (byte)0;
        _columns = Repeat(Vector128.Create(columns));
    }

    public SearchValues<byte> Values { get; }

    /// <summary>Returns the start of the first run of at least <c>length</c> set members, or -1.</summary>
    /// <param name="length">At most half a block.</param>
    public int IndexOfRun(ReadOnlySpan<byte> text, int length)
    {
        ref var start = ref MemoryMarshal.GetReference(text);
        var position = 0;
        for (; position + Block <= text.Length; position += Block - length + 1)
        {
            if (Runs(Vector512.LoadUnsafe(ref start, (nuint)position), length) is not 0 and var runs)
                return position + BitOperations.TrailingZeroCount(runs);
        }

        if (text.Length - position < length)
            return -1;
        Span<byte> rest = stackalloc byte[Block];
        rest.Clear();
        text[position..].CopyTo(rest);
        return Runs(Vector512.Create<byte>(rest), length) is not 0 and var last ? position + BitOperations.TrailingZeroCount(last) : -1;
    }

    /// <summary>Returns a bit mask of the positions where <c>length</c> consecutive set members start.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong Runs(Vector512<byte> block, int length)
    {
        var found = Shuffle(_columns, block & Vector512.Create((byte)0x0F)) & Shuffle(Rows, block >>> 4);
        var runs = ~Vector512.Equals(found, Vector512<byte>.Zero).ExtractMostSignificantBits();
        for (var done = 1; done < length;)
        {
            var more = Math.Min(done, length - done);
            runs &= runs >> more;
            done += more;
        }

        return runs;
    }

    /// <summary>Looks up each byte (0 to 15) in a table that is repeated in every 128-bit lane.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector512<byte> Shuffle(Vector512<byte> table, Vector512<byte> bytes) => Avx512BW.IsSupported
        ? Avx512BW.Shuffle(table, bytes)
        : Vector512.Create(Shuffle(table.GetLower(), bytes.GetLower()), Shuffle(table.GetLower(), bytes.GetUpper()));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<byte> Shuffle(Vector256<byte> table, Vector256<byte> bytes) => Avx2.IsSupported
        ? Avx2.Shuffle(table, bytes)
        : Vector256.Create(Vector128.Shuffle(table.GetLower(), bytes.GetLower()), Vector128.Shuffle(table.GetLower(), bytes.GetUpper()));

    public static Vector512<byte> Repeat(Vector128<byte> quarter) => Vector512.Create(Vector256.Create(quarter, quarter), Vector256.Create(quarter, quarter));
}
