using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>A set of bytes that deletes all others from a text, sixteen bytes at a time.</summary>
internal sealed class ByteSieve
{
    private const int Block = 16, Half = Block / 2;

    /// <summary>For each mask of eight bytes, the positions of its set bits, one in each byte.</summary>
    private static readonly ulong[] Positions = ListPositions();

    /// <summary>The set as bits: a byte's top bit and low nibble choose the element, and the rest the bit.</summary>
    private readonly byte[] _columns = new byte[2 * Block];

    public void Add(byte member) => _columns[ColumnOf(member)] |= (byte)(1 << RowOf(member));

    /// <summary>Returns 1 for a member, and 0 for any other byte.</summary>
    public int Count(byte one) => (_columns[ColumnOf(one)] >> RowOf(one)) & 1;

    /// <summary>Copies a text's members to a buffer that is at least as long, and returns their number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int Keep(ReadOnlySpan<byte> text, Span<byte> kept)
    {
        var (low, high) = (Vector128.Create(_columns), Vector128.Create(_columns, Block));
        var (rows, length) = (Vector128.Create(0x8040201008040201).AsByte(), 0);
        for (; text.Length >= Block; text = text[Block..])
        {
            var block = Vector128.Create(text);
            var nibbles = block & Vector128.Create((byte)0x0F);
            var columns = Vector128.ConditionalSelect(
                Vector128.IsNegative(block.AsSByte()).AsByte(),
                Vector128.ShuffleNative(high, nibbles),
                Vector128.ShuffleNative(low, nibbles));
            var mask = ~Vector128.IsZero(columns & Vector128.ShuffleNative(rows, block >>> 4))
                .ExtractMostSignificantBits();
            var (first, second) = ((byte)mask, (byte)(mask >> Half));
            var order = Vector128.Create(Positions[first], Positions[second] + 0x0808080808080808);
            var packed = Vector128.ShuffleNative(block, order.AsByte()).AsUInt64();
            MemoryMarshal.Write(kept.Slice(length, Half), packed[0]);
            length += BitOperations.PopCount(first);
            MemoryMarshal.Write(kept.Slice(length, Half), packed[1]);
            length += BitOperations.PopCount(second);
        }

        foreach (var one in text)
        {
            kept[length] = one;
            length += Count(one);
        }

        return length;
    }

    private static int ColumnOf(byte one) => (one >> 7 << 4) | (one & 0x0F);

    private static int RowOf(byte one) => (one >> 4) & 7;

    private static ulong[] ListPositions()
    {
        var positions = new ulong[256];
        for (var mask = 1; mask < positions.Length; mask++)
            positions[mask] = (positions[mask & (mask - 1)] << 8) | (uint)BitOperations.TrailingZeroCount(mask);
        return positions;
    }
}
