using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// A range of a file that one worker searches as raw bytes, for matches that begin in [<paramref name="Start"/>,
/// <paramref name="End"/>).
/// </summary>
internal sealed record FileSegment(DiskImage Image, DiskFile File, long Start, long End) : ScanItem(Image, File)
{
    /// <summary>
    /// The segment size in bytes: large enough to keep a worker busy, small enough to balance the load.
    /// </summary>
    private const long Size = 32 << 20;

    /// <summary>The segments of a file, without its holes.</summary>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    public static ImmutableArray<FileSegment> Of(DiskImage image, DiskFile file)
    {
        if (file.Length == 0)
            return [];
        using var stream = file.Open();
        if (!stream.CanSeek)
            return [new FileSegment(image, file, 0, long.MaxValue / 2)];
        return [.. Widen(DataExtents.Of(stream, stream.Length), stream.Length).SelectMany(extent => Split(image, file, extent))];
    }

    /// <summary>
    /// Widens each data range by the longest search pattern and merges overlaps. A pattern's zero bytes may lie in a
    /// sparse file's hole.
    /// </summary>
    private static IEnumerable<(long Start, long End)> Widen(IEnumerable<(long Start, long End)> extents, long length)
    {
        (long Start, long End)? open = null;
        foreach (var (start, end) in extents)
        {
            var wide = (Start: Math.Max(0, start - NeedleIndex.MaximumNeedle), End: Math.Min(length, end + NeedleIndex.MaximumNeedle));
            if (open is { } before && wide.Start <= before.End)
            {
                open = (before.Start, wide.End);
                continue;
            }

            if (open is { } done)
                yield return done;
            open = wide;
        }

        if (open is { } last)
            yield return last;
    }

    private static IEnumerable<FileSegment> Split(DiskImage image, DiskFile file, (long Start, long End) extent)
    {
        for (var start = extent.Start; start < extent.End; start += Size)
            yield return new FileSegment(image, file, start, Math.Min(extent.End, start + Size));
    }
}
