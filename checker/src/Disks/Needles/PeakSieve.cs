using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// A branch-free bitmap filter that rejects most candidate positions before the hash table lookup. At a few bits per
/// entry, a million entries fit in a core's cache.
/// </summary>
internal sealed class PeakSieve
{
    private const int BitsPerEntry = 4;
    private const int WordBits = 32;
    private const int AtOnce = 64;

    private readonly uint[] _words;
    private readonly int _shift;

    /// <param name="entries">How many entries there will be at most.</param>
    public PeakSieve(long entries)
    {
        var bits = BitOperations.RoundUpToPowerOf2((ulong)Math.Max(WordBits, entries * BitsPerEntry));
        _words = new uint[bits / WordBits];
        _shift = 32 - BitOperations.Log2(bits);
    }

    /// <summary>
    /// Adds a search pattern to the filter by hashing its byte at <c>peak</c> and the <see cref="PeakIndex.Side"/>
    /// bytes on each side.
    /// </summary>
    public unsafe void Add(ReadOnlySpan<byte> needle, int peak)
    {
        fixed (byte* start = needle)
        {
            var bit = Bit(start + peak, _shift);
            _words[bit / WordBits] |= 1U << (int)bit;
        }
    }

    /// <summary>Moves the candidate positions that pass the filter to the front, and returns their count.</summary>
    public unsafe int Sift(ReadOnlySpan<byte> text, Span<int> positions)
    {
        fixed (byte* start = text)
        fixed (int* peaks = positions)
            return Sift(start, peaks, positions.Length);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private unsafe int Sift(byte* text, int* positions, int count)
    {
        // The answers are gathered in a register first. A store whose address depended on one would hold up the next
        // loads on processors that may not speculate past it, and the sieve does not fit into every second-level cache.
        var shift = _shift;
        var kept = positions;
        fixed (uint* words = _words)
        {
            for (var first = 0; first < count; first += AtOnce)
            {
                var group = (uint*)positions + first;
                var answers = 0UL;
                for (var position = group + Math.Min(AtOnce, count - first) - 1; position >= group; position--)
                    answers = (2 * answers) + Holds(words, Bit(text + *position, shift));
                for (; answers != 0; answers &= answers - 1)
                    *kept++ = (int)group[BitOperations.TrailingZeroCount(answers)];
            }
        }

        return (int)(kept - positions);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe uint Holds(uint* words, uint bit) => (words[bit / WordBits] >> (int)bit) & 1;

    /// <summary>
    /// Hashes the bytes around a pattern's anchor byte to a bit index. Reversed bytes give the same index.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe uint Bit(byte* peak, int shift)
    {
        var before = BinaryPrimitives.ReverseEndianness(Unsafe.ReadUnaligned<uint>(peak - PeakIndex.Side));
        return ((before + Unsafe.ReadUnaligned<uint>(peak)) * 0x9E3779B1) >> shift;
    }
}
