using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Computes the morphological opening of a chunk of text: for each byte, the smallest of the maxima of all windows that
/// contain it. Each pass triples the width covered, in a buffer that stays in the first-level cache.
/// </summary>
internal readonly unsafe ref struct PeakChunk
{
    /// <summary>The most positions in one chunk.</summary>
    public const int Size = 2048;

    /// <summary>The required scratch buffer size in bytes.</summary>
    public const int Room = Size + (2 * Halo) + PeakFinder.Block;

    /// <summary>The total bytes by which sliding windows can extend past a chunk's two ends.</summary>
    private const int Halo = 2 * PeakFinder.LongestWindow;

    private readonly byte* _buffer;
    private readonly int _window;

    /// <param name="memory"><see cref="Room"/> bytes; they need not be cleared.</param>
    public PeakChunk(byte* memory, int window)
    {
        _buffer = memory + (-(nint)memory & (PeakFinder.Block - 1));
        _window = window;
    }

    /// <param name="text">Starts one window, less one byte, before the first position.</param>
    /// <param name="size">How many positions; a multiple of a block.</param>
    /// <returns>The result for each position.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public byte* Open(ReadOnlySpan<byte> text, int size)
    {
        fixed (byte* start = text)
        {
            var source = start;
            if (text.Length < size + (2 * Halo))
            {
                // Zeros after the end only make more peaks.
                var padded = new Span<byte>(_buffer, size + (2 * Halo));
                padded.Clear();
                text.CopyTo(padded);
                source = _buffer;
            }

            for (var width = 1; width < _window; width *= 3, source = _buffer)
                Largest(source, _buffer, size + Halo, Math.Min(width, _window - width), Math.Min(2 * width, _window - width));
        }

        for (var width = 1; width < _window; width *= 3)
            Smallest(_buffer, size + Halo, Math.Min(width, _window - width), Math.Min(2 * width, _window - width));
        return _buffer;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Largest(byte* source, byte* target, int length, nint second, nint third)
    {
        for (var end = target + length; target < end; source += 64, target += 64)
        {
            var low = Vector256.Max(Vector256.Load(source), Vector256.Max(Vector256.Load(source + second), Vector256.Load(source + third)));
            var high = Vector256.Max(
                Vector256.Load(source + 32),
                Vector256.Max(Vector256.Load(source + second + 32), Vector256.Load(source + third + 32)));
            low.Store(target);
            high.Store(target + 32);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Smallest(byte* bytes, int length, nint second, nint third)
    {
        for (var end = bytes + length; bytes < end; bytes += 64)
        {
            var low = Vector256.Min(Vector256.Load(bytes), Vector256.Min(Vector256.Load(bytes + second), Vector256.Load(bytes + third)));
            var high = Vector256.Min(
                Vector256.Load(bytes + 32),
                Vector256.Min(Vector256.Load(bytes + second + 32), Vector256.Load(bytes + third + 32)));
            low.Store(bytes);
            high.Store(bytes + 32);
        }
    }
}
