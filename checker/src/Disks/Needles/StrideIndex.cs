using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// A multi-pattern index that probes eight bytes at every <see cref="Stride"/>-th position. Each pattern is indexed at
/// its first <see cref="Stride"/> offsets, so one always aligns with a probe. A symmetric hash also finds reversed
/// patterns.
/// </summary>
internal sealed class StrideIndex : INeedleSearch
{
    private const int GramSize = 8;
    private const int MaximumStride = 32;
    private const int OffsetBits = 5;

    /// <summary>The target maximum of index entries. The stride is shortened to stay within it.</summary>
    private const int EntryBudget = 1 << 22;

    private readonly Needle[] _needles;
    private readonly GramTable _table;

    /// <summary>The filter of two-byte prefixes, forward and reversed, or null if there are too many entries.</summary>
    private readonly PrefixFilter? _beginnings;

    /// <summary>A mask of the bits that no pattern byte has. Eight bytes with any of them set cannot match.</summary>
    private readonly ulong _neverSet;

    /// <param name="members">The indexes of the needles to search for.</param>
    public StrideIndex(Needle[] needles, int[] members)
    {
        _needles = needles;
        Stride = Math.Min(LongestStride(needles, members), Math.Max(2, EntryBudget / members.Length));
        _neverSet = UnusedBits.Of(members.Select(needle => needles[needle].Bytes));
        _table = new GramTable((long)members.Length * Stride);
        _beginnings = members.Length * Stride <= PrefixFilter.FewEntries ? new PrefixFilter() : null;
        foreach (var needle in members)
        {
            for (var offset = 0; offset < Stride; offset++)
                Add(needle, offset);
        }
    }

    /// <summary>The distance between probed positions, in bytes.</summary>
    public int Stride { get; }

    /// <summary>The number of hash table slots probed while building the index.</summary>
    public long Steps => _table.Steps;

    /// <summary>Returns the largest probe distance that cannot miss the shortest of the given patterns.</summary>
    public static int LongestStride(Needle[] needles, int[] members)
    {
        var shortest = NeedleIndex.MaximumNeedle;
        foreach (var needle in members)
            shortest = Math.Min(shortest, needles[needle].Bytes.Length);
        return Math.Min(shortest - GramSize + 1, MaximumStride);
    }

    public void Search(ReadOnlySpan<byte> text, List<Match> matches)
    {
        if (_neverSet == 0 && _beginnings is not null)
            SearchFew(text, _beginnings, matches);
        else
            _table.Scan(text, Stride, _neverSet, new Probe(this, matches));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void SearchFew(ReadOnlySpan<byte> text, PrefixFilter beginnings, List<Match> matches)
    {
        ref var start = ref MemoryMarshal.GetReference(text);
        var stride = Stride;
        var last = text.Length - GramSize;
        for (var position = 0; position <= last; position += stride)
        {
            if (!beginnings.Has(Unsafe.ReadUnaligned<ushort>(ref Unsafe.Add(ref start, position))))
                continue;
            var gram = Unsafe.ReadUnaligned<ulong>(ref Unsafe.Add(ref start, position));
            VerifyHit(text, position, gram, Hash(gram), matches);
        }
    }

    private void Add(int needle, int offset)
    {
        var gram = Gram(needle, offset);
        _table.Add(Hash(gram), (((uint)needle + 1) << OffsetBits) | (uint)offset);
        _beginnings?.Add((ushort)gram);
        _beginnings?.Add((ushort)BinaryPrimitives.ReverseEndianness(gram));
    }

    private void VerifyHit(ReadOnlySpan<byte> text, int position, ulong gram, ulong hash, List<Match> matches)
    {
        var mirrored = BinaryPrimitives.ReverseEndianness(gram);
        for (var link = _table.Find(hash); _table.Take(ref link) is not 0 and var entry;)
        {
            var needle = (int)(entry >> OffsetBits) - 1;
            var offset = (int)(entry & ((1 << OffsetBits) - 1));
            var bytes = _needles[needle].Bytes.Span;
            var own = Gram(needle, offset);
            if (own == gram && NeedleCompare.MatchesAt(text, position - offset, bytes))
                matches.Add(new Match(needle, position - offset, Reversed: false));
            var last = position + GramSize - 1 + offset;
            if (own == mirrored && NeedleCompare.MatchesReversedAt(text, last, bytes))
                matches.Add(new Match(needle, last + 1 - bytes.Length, Reversed: true));
        }
    }

    private ulong Gram(int needle, int offset) => BinaryPrimitives.ReadUInt64LittleEndian(_needles[needle].Bytes.Span[offset..]);

    /// <summary>Hashes eight bytes. The hash is branch-free and equal for the reversed bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Hash(ulong gram)
    {
        var mirrored = BinaryPrimitives.ReverseEndianness(gram);
        return ((gram + mirrored) * 0x9E3779B97F4A7C15) + ((gram ^ mirrored) * 0xC2B2AE3D27D4EB4F);
    }

    private readonly struct Probe(StrideIndex index, List<Match> matches) : IGramProbe
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public static ulong Hash(ulong gram) => StrideIndex.Hash(gram);

        public void Verify(ReadOnlySpan<byte> text, int position, ulong hash) =>
            index.VerifyHit(text, position, MemoryMarshal.Read<ulong>(text[position..]), hash, matches);
    }
}
