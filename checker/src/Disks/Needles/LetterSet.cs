using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>The letters of an encoding, to look for runs of them in texts where most runs are short: 64 letters are looked at at once.</summary>
internal sealed class LetterSet
{
    private const int Block = 64;

    /// <summary>By the high half of a letter: a bit of its own. Letters above 0x7F are in no set.</summary>
    private static readonly Vector512<byte> Rows = Repeat(Vector128.Create((byte)1, 2, 4, 8, 16, 32, 64, 128, 0, 0, 0, 0, 0, 0, 0, 0));

    /// <summary>By the low half of a letter: the bits of all high halves with which it is in the set.</summary>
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

    /// <summary>Where the first run of so many letters begins, or a longer one; -1 if there is none.</summary>
    /// <param name="text">The text.</param>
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

    /// <summary>A bit for each place of a block where so many letters stand side by side.</summary>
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

    /// <summary>Looks up each byte, which is less than 16, in a table that stands in every quarter.</summary>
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
