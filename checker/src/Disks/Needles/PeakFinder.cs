using System.Diagnostics;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Finds the bytes that are the maximum of some sliding window (peaks). A byte is a peak if it equals the smallest
/// maximum of all windows that contain it, which is computed with SIMD.
/// </summary>
internal sealed class PeakFinder
{
    /// <summary>The number of bytes processed per vector step.</summary>
    public const int Block = 64;

    public const int ShortestWindow = 8;
    public const int LongestWindow = 32;

    /// <summary>The pipeline latency in blocks: each of the ten min/max stages needs one block of lookahead.</summary>
    private const int Delay = 10;

    private readonly int _margin;
    private readonly int _window;
    private readonly byte _lowest;

    /// <param name="margin">The number of bytes skipped at each end.</param>
    /// <param name="lowest">Smaller bytes are not looked for.</param>
    public PeakFinder(int margin, int window, byte lowest)
    {
        Debug.Assert(window is >= ShortestWindow and <= LongestWindow);
        _margin = margin;
        _window = window;
        _lowest = lowest;
    }

    /// <summary>
    /// Finds the next batch of sliding-window maxima. All positions near either end of the text are included.
    /// </summary>
    /// <param name="walk">The scan state; <c>default</c> to start.</param>
    /// <param name="positions">Where the peaks are written, as long as there is room for a block.</param>
    /// <returns>How many there are; 0 at the end of the text.</returns>
    public unsafe int Find(ReadOnlySpan<byte> text, ref PeakWalk walk, Span<int> positions)
    {
        fixed (byte* start = text)
        fixed (int* found = positions)
        {
            return Avx512Vbmi2.IsSupported && Avx512Vbmi.IsSupported
                ? FindInRegisters(start, text.Length, ref walk, found, positions.Length - Block)
                : FindInChunks(start, text.Length, ref walk, found, positions.Length - Block);
        }
    }

    /// <summary>Finds window maxima in several passes per chunk, for processors without AVX-512 VBMI2.</summary>
    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private unsafe int FindInChunks(byte* text, int length, ref PeakWalk walk, int* positions, int most)
    {
        var count = walk.Step++ == 0 ? Begin(ref walk, length, positions) : 0;
        var memory = stackalloc byte[PeakChunk.Room];
        var chunk = new PeakChunk(memory, _window);
        var (position, end) = (walk.Next, length - _margin);
        var lowest = Vector256.Create(_lowest);
        while (count < most && position + Block <= end)
        {
            var size = Math.Min(PeakChunk.Size, (end - position) & -Block);
            var smallest = chunk.Open(new ReadOnlySpan<byte>(text, length)[(position - _window + 1)..], size);
            for (var last = smallest + size; smallest < last && count < most; smallest += Block, position += Block)
            {
                var bits = Peaks(text + position, smallest, lowest)
                    | (Peaks(text + position + (Block / 2), smallest + (Block / 2), lowest) << (Block / 2));
                count += Write(bits, position, positions + count);
            }
        }

        walk.Next = position;
        while (position + Block > end && walk.Next < end && count < most)
            positions[count++] = walk.Next++;
        return count;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe ulong Peaks(byte* text, byte* smallest, Vector256<byte> lowest)
    {
        var own = Vector256.Load(text);
        return Vector256.Equals(own, Vector256.Max(own, Vector256.Max(Vector256.Load(smallest), lowest))).ExtractMostSignificantBits();
    }

    /// <summary>
    /// Writes the positions of the set bits and returns their count. Writes eight at a time to avoid unpredictable
    /// branches.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe int Write(ulong bits, int position, int* target)
    {
        var count = BitOperations.PopCount(bits);
        do
        {
            target[0] = position + TakeLowest(ref bits);
            target[1] = position + TakeLowest(ref bits);
            target[2] = position + TakeLowest(ref bits);
            target[3] = position + TakeLowest(ref bits);
            target[4] = position + TakeLowest(ref bits);
            target[5] = position + TakeLowest(ref bits);
            target[6] = position + TakeLowest(ref bits);
            target[7] = position + TakeLowest(ref bits);
            target += 8;
        }
        while (bits != 0);

        return count;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int TakeLowest(ref ulong bits)
    {
        var lowest = BitOperations.TrailingZeroCount(bits);
        bits &= bits - 1;
        return lowest;
    }

    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private unsafe int FindInRegisters(byte* text, int length, ref PeakWalk walk, int* positions, int most)
    {
        var count = walk.Step == 0 ? Begin(ref walk, length, positions) : 0;
        var (max1, max2, max3, max4, max5) = (walk.Max1, walk.Max2, walk.Max3, walk.Max4, walk.Max5);
        var (min1, min2, min3, min4, min5) = (walk.Min1, walk.Min2, walk.Min3, walk.Min4, walk.Min5);
        var fourth = Math.Min(ShortestWindow, _window - ShortestWindow);
        var (by1, by2, by3, by4, by5) = (By(1), By(2), By(4), By(fourth), By(_window - ShortestWindow - fourth));
        var end = length - _margin;
        var lowest = Vector512.Create(_lowest);
        var position = ((walk.Step - Delay) * Block) + _window - 1;
        for (; count < most && position + Block <= end; position += Block)
        {
            // Treat bytes after the last whole block as zeros, which can only add peaks.
            var block = walk.Step++ * Block;
            var bytes = block + Block <= length ? Vector512.Load(text + block) : Vector512<byte>.Zero;
            var two = Vector512.Max(max1, Behind(max1, bytes, by1));
            var four = Vector512.Max(max2, Behind(max2, two, by2));
            var eight = Vector512.Max(max3, Behind(max3, four, by3));
            var wider = Vector512.Max(max4, Behind(max4, eight, by4));
            var largest = Vector512.Max(max5, Behind(max5, wider, by5));
            (max1, max2, max3, max4, max5) = (bytes, two, four, eight, wider);
            two = Vector512.Min(min1, Behind(min1, largest, by1));
            four = Vector512.Min(min2, Behind(min2, two, by2));
            eight = Vector512.Min(min3, Behind(min3, four, by3));
            wider = Vector512.Min(min4, Behind(min4, eight, by4));
            var smallest = Vector512.Min(min5, Behind(min5, wider, by5));
            (min1, min2, min3, min4, min5) = (largest, two, four, eight, wider);
            if (position < _window - 1)
                continue;
            var own = Vector512.Load(text + position);
            count += Write(Vector512.GreaterThanOrEqual(own, Vector512.Max(smallest, lowest)), position, positions + count);
        }

        (walk.Max1, walk.Max2, walk.Max3, walk.Max4, walk.Max5) = (max1, max2, max3, max4, max5);
        (walk.Min1, walk.Min2, walk.Min3, walk.Min4, walk.Min5) = (min1, min2, min3, min4, min5);
        walk.Next = Math.Max(walk.Next, position);
        if (position + Block > end)
        {
            while (walk.Next < end && count < most)
                positions[count++] = walk.Next++;
        }

        return count;
    }

    /// <summary>
    /// Emits every position before the end of the first window as a candidate, and returns their count.
    /// </summary>
    private unsafe int Begin(ref PeakWalk walk, int length, int* positions)
    {
        var count = 0;
        for (walk.Next = _margin; walk.Next < Math.Min(length - _margin, _window - 1); walk.Next++)
            positions[count++] = walk.Next;
        return count;
    }

    private static Vector512<byte> By(int distance) => Vector512.CreateSequence((byte)distance, (byte)1);

    /// <summary>Extracts a shifted 64-byte window from two consecutive blocks.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector512<byte> Behind(Vector512<byte> first, Vector512<byte> second, Vector512<byte> by) =>
        Avx512Vbmi.PermuteVar64x8x2(first, by, second);

    /// <summary>Writes the positions selected by a mask and returns their count, mostly without branches.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe int Write(Vector512<byte> peaks, int position, int* target)
    {
        var bits = peaks.ExtractMostSignificantBits();
        var count = BitOperations.PopCount(bits);
        const int AtOnce = Block / sizeof(int);
        var places = Avx512Vbmi2.Compress(Vector512<byte>.Zero, peaks, Vector512<byte>.Indices);
        var origin = Vector512.Create(position);
        (Avx512F.ConvertToVector512Int32(places.GetLower().GetLower()) + origin).Store(target);
        if (count > AtOnce)
        {
            (Avx512F.ConvertToVector512Int32(places.GetLower().GetUpper()) + origin).Store(target + AtOnce);
            (Avx512F.ConvertToVector512Int32(places.GetUpper().GetLower()) + origin).Store(target + (2 * AtOnce));
            (Avx512F.ConvertToVector512Int32(places.GetUpper().GetUpper()) + origin).Store(target + (3 * AtOnce));
        }

        return count;
    }
}
