using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Canaries;

/// <summary>The layout of one padded test value.</summary>
/// <param name="First">A byte before its canary; null for none.</param>
/// <param name="Size">The minimum size in bytes.</param>
/// <param name="Filling">The kind of padding after the canary.</param>
internal readonly record struct PaddingLayout(byte? First, int Size, ValueShape Filling)
{
    /// <summary>
    /// The possible first bytes of a test value: none, or 0 to 2, since an encryption envelope starts with 1 (spec
    /// §2.3).
    /// </summary>
    private static readonly byte?[] Firsts = [null, 0, 1, 2];

    /// <summary>Lengths around the limits of bytes, blocks and pages.</summary>
    private static readonly int[] Sizes = [0, 64, 255, 256, 257, 4_095, 4_096, 65_535, 65_536, 65_537];
    private const int Largest = 1 << 20;

    /// <summary>On average, one in this many generated values is 1 MiB long.</summary>
    private const int LargestEvery = 100;

    private static readonly ValueShape[] Fillings = [ValueShape.Random, ValueShape.Text, ValueShape.Compressible];

    /// <summary>Picks a random leading byte, size and padding for <see cref="ValueShape.Odd"/>.</summary>
    public static PaddingLayout Odd(SeededRandom random) =>
        new(random.Pick(Firsts), random.Next(LargestEvery) == 0 ? Largest : random.Pick(Sizes), random.Pick(Fillings));
}
