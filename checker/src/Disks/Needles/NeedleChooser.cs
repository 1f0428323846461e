using System.Buffers.Binary;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Chooses which part of each value to search for. Avoids common prefixes, since each hit would be compared with many
/// values.
/// </summary>
internal static class NeedleChooser
{
    private const int Step = 8;

    /// <summary>The most values that may share a search pattern before a more distinctive pattern is sought.</summary>
    private const int Rare = 16;

    /// <summary>
    /// The number of hash bits used to count common substrings. A collision only makes the search use a later part of a
    /// value.
    /// </summary>
    private const int CountBits = 22;

    /// <summary>
    /// Chooses a search pattern for each value, in order. Values must be at least <c>NeedleIndex.MinimumNeedle</c>
    /// bytes long.
    /// </summary>
    public static Needle[] Choose(IReadOnlyList<ReadOnlyMemory<byte>> markers)
    {
        var starts = new int[markers.Count];
        var undecided = Enumerable.Range(0, markers.Count).ToList();
        for (var start = 0; undecided.Count > Rare; start += Step)
        {
            var counts = Count(markers, undecided, start);
            foreach (var marker in undecided)
                starts[marker] = Math.Min(start, markers[marker].Length - NeedleIndex.MinimumNeedle);
            undecided = undecided.FindAll(marker => CanMove(markers[marker], start) && counts[Bucket(markers[marker], start)] > Rare);
        }

        return [.. markers.Select((marker, index) => Cut(marker, starts[index]))];
    }

    private static Needle Cut(ReadOnlyMemory<byte> marker, int start) =>
        new(marker.Slice(start, Math.Min(marker.Length - start, NeedleIndex.MaximumNeedle)), start);

    private static bool CanMove(ReadOnlyMemory<byte> marker, int start) => start + NeedleIndex.MinimumNeedle < marker.Length;

    private static byte[] Count(IReadOnlyList<ReadOnlyMemory<byte>> markers, List<int> undecided, int start)
    {
        var counts = new byte[1 << CountBits];
        foreach (var marker in undecided)
        {
            if (!CanMove(markers[marker], start))
                continue;
            ref var count = ref counts[Bucket(markers[marker], start)];
            count = (byte)Math.Min(count + 1, byte.MaxValue);
        }

        return counts;
    }

    private static int Bucket(ReadOnlyMemory<byte> marker, int start) =>
        (int)((BinaryPrimitives.ReadUInt64LittleEndian(marker.Span[start..]) * 0x9E3779B97F4A7C15) >> (64 - CountBits));
}
