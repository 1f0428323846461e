using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Leaves the unused parts of Raft logs out of a disk image. etcd allocates the blocks of each 64 MB segment, and of a
/// spare one. It accepts a shortened segment, and makes a new spare.
/// </summary>
internal static class UsedLogs
{
    /// <summary>The length of the aligned run of zeros that ends a segment. Records may hold shorter runs.</summary>
    public const int BlockSize = 64 << 10;

    private const int Page = 4096;

    /// <summary>Drops the spare segments, and ends the others one page of zeros after their records.</summary>
    public static DiskImage Trim(DiskImage image) => image with
    {
        Files =
        [
            .. from file in image.Files
               let isLog = Places.Of(file.Path) == Place.RaftLog
               where !(isLog && file.Name.EndsWith(".tmp", StringComparison.Ordinal))
               select isLog ? Shorten(file) : file,
        ],
    };

    private static DiskFile Shorten(DiskFile segment)
    {
        using var stream = segment.Open();
        var content = new byte[Measure(stream)];
        stream.Position = 0;
        stream.ReadExactly(content);
        return DiskFile.Of(segment.Path, content) with { Mode = segment.Mode };
    }

    private static long Measure(Stream segment)
    {
        var block = new byte[BlockSize];
        var (start, used) = (0L, 0L);
        while (segment.ReadAtLeast(block, BlockSize, throwOnEndOfStream: false) is var count
            && block.AsSpan(0, count).LastIndexOfAnyExcept((byte)0) is >= 0 and var last)
            (start, used) = (start + count, start + last + 1);
        return Math.Min(segment.Position, (((used + Page - 1) / Page) + 1) * Page);
    }
}
