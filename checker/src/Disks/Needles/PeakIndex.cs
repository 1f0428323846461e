using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// A multi-pattern index with one entry per pattern: the hash of the seven bytes around its largest byte (peak). The
/// text is probed only at sliding-window maxima.
/// </summary>
/// <remarks>
/// With 26-byte windows, one random byte in twelve is a peak. The index is 1/25 the size of a <see cref="StrideIndex"/>
/// and stays in cache. The hash is symmetric, so it also finds reversed patterns.
/// </remarks>
internal sealed class PeakIndex : INeedleSearch
{
    /// <summary>How many bytes on either side of a peak enter its hash.</summary>
    public const int Side = 3;

    private const int Batch = 2048;

    /// <summary>The number of patterns sharing a hash at which another anchor byte is tried.</summary>
    private const int Crowd = 16;

    private const int Room = Batch + PeakFinder.Block;

    private readonly Needle[] _needles;
    private readonly byte[] _peaks;
    private readonly PeakSieve _sieve;
    private readonly GramTable _table;
    private readonly PeakFinder _finder;

    /// <param name="members">The indexes of the needles to search for.</param>
    public PeakIndex(Needle[] needles, int[] members)
    {
        _needles = needles;
        _peaks = new byte[needles.Length];
        _sieve = new PeakSieve(members.Length);
        _table = new GramTable(members.Length);
        var window = PeakFinder.LongestWindow;
        foreach (var needle in members)
            window = Math.Min(window, needles[needle].Bytes.Length - (2 * Side));
        var lowest = byte.MaxValue;
        foreach (var needle in members)
        {
            var bytes = needles[needle].Bytes.Span;
            var peak = Choose(bytes, window);
            _peaks[needle] = (byte)peak;
            Crowded += IsCrowded(bytes, peak) ? 1 : 0;
            _sieve.Add(bytes, peak);
            _table.Add(Hash(bytes, peak), (uint)needle + 1);
            lowest = Math.Min(lowest, bytes[peak]);
        }

        _finder = new PeakFinder(Side, window, lowest);
    }

    /// <summary>
    /// The number of patterns that had to be added to an overfull hash bucket, which slows the search.
    /// </summary>
    public int Crowded { get; }

    /// <summary>The number of hash table slots probed while building the index.</summary>
    public long Steps => _table.Steps;

    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public unsafe void Search(ReadOnlySpan<byte> text, List<Match> matches)
    {
        var positions = stackalloc int[Room];
        var room = new Span<int>(positions, Room);
        var walk = default(PeakWalk);
        fixed (byte* start = text)
        {
            for (int count; (count = _finder.Find(text, ref walk, room)) > 0;)
                Probe(text, start, positions, _sieve.Sift(text, room[..count]), matches);
        }
    }

    /// <summary>Checks a batch of candidate positions, prefetching all their filter words first.</summary>
    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private unsafe void Probe(ReadOnlySpan<byte> text, byte* start, int* positions, int count, List<Match> matches)
    {
        var hashes = stackalloc ulong[Room];
        var shift = _table.FilterShift;
        fixed (ulong* filter = _table.Filter)
        {
            for (var i = 0; i < count; i++)
            {
                var hash = Hash(start + positions[i]);
                hashes[i] = hash;
                if (Sse.IsSupported)
                    Sse.Prefetch0(filter + (hash >> shift));
            }

            for (var i = 0; i < count; i++)
            {
                var hash = hashes[i];
                if (GramTable.MayHold(filter[hash >> shift], hash))
                    VerifyHit(text, positions[i], hash, matches);
            }
        }
    }

    /// <summary>
    /// Chooses the position at which a pattern is hashed: its largest byte. If too many patterns share that hash, tries
    /// the largest byte of each sliding window.
    /// </summary>
    private int Choose(ReadOnlySpan<byte> needle, int window)
    {
        var largest = Peak(needle, Side, needle.Length - Side);
        if (!IsCrowded(needle, largest))
            return largest;
        for (var start = Side; start + window <= needle.Length - Side; start++)
        {
            var peak = Peak(needle, start, start + window);
            if (!IsCrowded(needle, peak))
                return peak;
        }

        return largest;
    }

    private bool IsCrowded(ReadOnlySpan<byte> needle, int peak) => _table.IsCrowded(Hash(needle, peak), Crowd);

    private static int Peak(ReadOnlySpan<byte> needle, int start, int end)
    {
        var peak = start;
        for (var i = start + 1; i < end; i++)
            peak = needle[i] > needle[peak] ? i : peak;
        return peak;
    }

    private void VerifyHit(ReadOnlySpan<byte> text, int position, ulong hash, List<Match> matches)
    {
        for (var link = _table.Find(hash); _table.Take(ref link) is not 0 and var entry;)
        {
            var needle = (int)entry - 1;
            var peak = _peaks[needle];
            var bytes = _needles[needle].Bytes.Span;
            if (NeedleCompare.MatchesAt(text, position - peak, bytes))
                matches.Add(new Match(needle, position - peak, Reversed: false));
            if (NeedleCompare.MatchesReversedAt(text, position + peak, bytes))
                matches.Add(new Match(needle, position + peak + 1 - bytes.Length, Reversed: true));
        }
    }

    /// <summary>
    /// Hashes the seven bytes centered on a peak. The hash is branch-free and equal for the reversed bytes.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe ulong Hash(byte* peak)
    {
        var before = BinaryPrimitives.ReverseEndianness(Unsafe.ReadUnaligned<uint>(peak - Side));
        var behind = Unsafe.ReadUnaligned<uint>(peak);
        return (((ulong)(before + behind) << 32) | (before ^ behind)) * 0x9E3779B97F4A7C15;
    }

    private static unsafe ulong Hash(ReadOnlySpan<byte> needle, int peak)
    {
        fixed (byte* start = needle)
            return Hash(start + peak);
    }
}
