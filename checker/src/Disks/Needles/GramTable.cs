using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// A multimap from n-gram hashes to entry numbers: an open-addressing table with a Bloom filter in front.
/// </summary>
internal sealed class GramTable
{
    /// <summary>Flags a link as an index into <see cref="_shared"/> rather than an entry number.</summary>
    private const uint Shared = 1U << 31;

    private const int FilterBitsPerEntry = 16;

    /// <summary>The number of filter lookups prefetched together, to hide cache misses.</summary>
    private const int Batch = 32;

    private readonly ulong[] _filter;
    private readonly int _filterShift;
    private readonly ulong[] _slots;
    private readonly int _slotShift;

    /// <summary>The linked-list nodes of entries that share a hash.</summary>
    private readonly List<(uint Number, uint Next)> _shared = [];

    /// <param name="entries">How many entries there will be at most.</param>
    public GramTable(long entries)
    {
        var words = BitOperations.RoundUpToPowerOf2(Math.Max(2, (ulong)entries * FilterBitsPerEntry / 64));
        var slots = BitOperations.RoundUpToPowerOf2(((ulong)entries * 3 / 2) + 2);
        _filter = HugePages.Array<ulong>((long)words);
        _filterShift = 64 - BitOperations.Log2(words);
        _slots = HugePages.Array<ulong>((long)slots);
        _slotShift = 64 - BitOperations.Log2(slots);
    }

    public ulong[] Filter => _filter;

    /// <summary>The right shift that turns a hash into an index into <c>Filter</c>.</summary>
    public int FilterShift => _filterShift;

    /// <summary>Checks whether a hash may be in the table, by testing six bits of its Bloom filter word.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool MayHold(ulong word, ulong hash) => (Bits(hash) & ~word) == 0;

    /// <summary>
    /// The total number of slots probed by insertions. It stays near the entry count even if many share a hash.
    /// </summary>
    public long Steps { get; private set; }

    /// <summary>Probes eight bytes at every <c>stride</c>-th position, and verifies each possible hit.</summary>
    /// <param name="neverSet">The bits that no pattern has. They reject most ciphertext without a lookup.</param>
    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public unsafe void Scan<TProbe>(ReadOnlySpan<byte> text, int stride, ulong neverSet, TProbe probe)
        where TProbe : struct, IGramProbe
    {
        var hashes = stackalloc ulong[Batch];
        var places = stackalloc int[Batch];
        var (shift, last) = (_filterShift, text.Length - sizeof(ulong));
        fixed (byte* start = text)
        fixed (ulong* filter = _filter)
        {
            for (var position = 0; position <= last;)
            {
                var count = 0;
                for (; position <= last && count < Batch; position += stride)
                {
                    var gram = Unsafe.ReadUnaligned<ulong>(start + position);
                    if ((gram & neverSet) != 0)
                        continue;
                    var hash = TProbe.Hash(gram);
                    (hashes[count], places[count++]) = (hash, position);
                    if (Sse.IsSupported)
                        Sse.Prefetch0(filter + (hash >> shift));
                }

                for (var i = 0; i < count; i++)
                {
                    if (MayHold(filter[hashes[i] >> shift], hashes[i]))
                        probe.Verify(text, places[i], hashes[i]);
                }
            }
        }
    }

    /// <summary>Adds a number, which must be less than 2^31 and not 0.</summary>
    public void Add(ulong hash, uint number)
    {
        _filter[hash >> _filterShift] |= Bits(hash);
        ref var slot = ref Slot(hash);
        var link = number;
        if (slot != 0)
        {
            link = Shared | (uint)_shared.Count;
            _shared.Add((number, (uint)(slot >> 32)));
        }

        slot = ((ulong)link << 32) | (uint)hash;
    }

    /// <summary>Checks whether a hash has at least <c>numbers</c> entries.</summary>
    public bool IsCrowded(ulong hash, int numbers)
    {
        var count = 0;
        for (var link = Find(hash); count < numbers && Take(ref link) != 0;)
            count++;
        return count == numbers;
    }

    /// <summary>
    /// Returns a cursor over a hash's entries, to pass to <see cref="Take"/>, or 0 if there are none. Slots store 32
    /// hash bits to avoid needless comparisons.
    /// </summary>
    public uint Find(ulong hash)
    {
        var mask = (uint)_slots.Length - 1;
        for (var at = (uint)(hash >> _slotShift); _slots[at] is not 0 and var slot; at = (at + 1) & mask)
        {
            if ((uint)slot == (uint)hash)
                return (uint)(slot >> 32);
        }

        return 0;
    }

    /// <summary>
    /// Returns the entry number at the cursor <c>link</c> and advances the cursor. Returns 0 at the end.
    /// </summary>
    public uint Take(ref uint link)
    {
        if ((link & Shared) == 0)
        {
            var last = link;
            link = 0;
            return last;
        }

        (var number, link) = _shared[(int)(link & ~Shared)];
        return number;
    }

    /// <summary>Finds a hash's slot, or a free one, by linear probing.</summary>
    private ref ulong Slot(ulong hash)
    {
        var at = (uint)(hash >> _slotShift);
        for (Steps++; _slots[at] != 0 && (uint)_slots[at] != (uint)hash; Steps++)
            at = (at + 1) & ((uint)_slots.Length - 1);
        return ref _slots[at];
    }

    /// <summary>Rotates three pairs of bits, which is as selective as six shifts, and half the work.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Bits(ulong hash) => ulong.RotateLeft(1 | (1 << 7), (int)(hash >> 20))
        | ulong.RotateLeft(1 | (1 << 18), (int)(hash >> 26)) | ulong.RotateLeft(1 | (1 << 29), (int)(hash >> 32));
}
