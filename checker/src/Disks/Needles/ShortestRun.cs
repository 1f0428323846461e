using System.IO.Compression;
using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Computes the shortest length that a search pattern can have as text: raw, in base64, as UTF-8, or compressed.
/// </summary>
internal static class ShortestRun
{
    /// <summary>A pattern with at least this many distinct bytes is treated as incompressible.</summary>
    private const int ManyDifferent = 24;

    /// <summary>
    /// Returns a pattern's shortest encoded length in bytes, at least <see cref="NeedleIndex.MinimumNeedle"/>.
    /// </summary>
    public static int Of(ReadOnlySpan<byte> needle)
    {
        var seen = default(Seen);
        var high = 0;
        foreach (var value in needle)
        {
            seen[value >> 6] |= 1UL << value;
            high += value >> 7;
        }

        var base64 = ((4 * needle.Length) + 2) / 3;
        var shortest = Math.Min(needle.Length + high, base64);
        return seen.Count >= ManyDifferent ? shortest : Math.Max(NeedleIndex.MinimumNeedle, Math.Min(shortest, CompressedLength(needle)));
    }

    /// <summary>Returns the pattern's length after zlib compression, which has less overhead than gzip.</summary>
    private static int CompressedLength(ReadOnlySpan<byte> needle)
    {
        using var compressed = new MemoryStream();
        using (var zlib = new ZLibStream(compressed, CompressionLevel.SmallestSize, leaveOpen: true))
            zlib.Write(needle);
        return (int)compressed.Length;
    }

    /// <summary>A bit for each byte that occurs.</summary>
    [InlineArray(4)]
    private struct Seen
    {
        private ulong _first;

        public readonly int Count
        {
            get
            {
                var count = 0;
                foreach (var bits in this)
                    count += System.Numerics.BitOperations.PopCount(bits);
                return count;
            }
        }
    }
}
